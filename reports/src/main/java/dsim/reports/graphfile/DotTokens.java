package dsim.reports.graphfile;

import com.google.common.base.Ascii;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Steps through the names, keywords and signs of a DOT file, and skips its comments.
final class DotTokens {

    /// Graphviz would split `peer-1` and igraph's `1e+22` at the sign, which no writer means.
    private static final String BARE = "-?[\\w.\\P{ASCII}]++(?:[-+][\\w.\\P{ASCII}]++)*+";

    private static final String STRING = "\"(?:[^\"\\\\]++|\\\\(?s:.))*+\"";
    private static final String HTML = "<(?:[^<>]++|<[^<>]*+>)*+>";
    private static final Pattern PLUS = Pattern.compile("\"\\s*+\\+\\s*+\"");

    /// The first group is a word, the second a string or HTML, and the third a sign.
    private static final Pattern TOKEN = Pattern.compile("\\s*+(?:(?://.*+|#.*+|/\\*(?s:.*?)\\*/)\\s*+)*+"
            + "(?:(" + BARE + ")|(" + STRING + "(?:\\s*+\\+\\s*+" + STRING + ")*+|" + HTML
            + ")|(--|->|(?s:.)|\\z))");

    private static final int WORD = 1;
    private static final int QUOTED = 2;
    private static final int SIGN = 3;

    private final String text;
    private final Matcher matcher;
    private int kind;
    private String token = "";

    DotTokens(String text) {
        this.text = text;
        this.matcher = TOKEN.matcher(text);
        advance();
    }

    /// Steps over the current token, which must not be the end of the file.
    void advance() {
        if (!matcher.find()) {
            throw new AssertionError("advanced past the end");
        }
        kind = WORD;
        while (matcher.start(kind) < 0) {
            kind++;
        }
        token = matcher.group(kind);
    }

    /// Whether the current token is a given sign or keyword.
    boolean is(String signOrKeyword) {
        return token.length() == signOrKeyword.length() && Ascii.equalsIgnoreCase(token, signOrKeyword);
    }

    /// Steps over the current token if it is a given sign or keyword, and says whether it was.
    boolean skip(String signOrKeyword) {
        boolean isThere = is(signOrKeyword);
        if (isThere) {
            advance();
        }
        return isThere;
    }

    /// Steps over a sign or keyword that must come next.
    void expect(String signOrKeyword) {
        if (!skip(signOrKeyword)) {
            throw error();
        }
    }

    boolean isAtEnd() {
        return token.isEmpty();
    }

    /// Steps over the current token if it is the sign of an edge, and says whether it was.
    boolean skipEdge() {
        return skip("--") || skip("->");
    }

    boolean isName() {
        return kind != SIGN;
    }

    /// Steps over a name that must come next, and returns it without quotes.
    String name() {
        if (!isName()) {
            throw error();
        }
        String name = token;
        if (kind == QUOTED && name.startsWith("\"")) {
            name = name.substring(1, name.length() - 1);
            name = name.contains("+") ? PLUS.matcher(name).replaceAll("") : name;
        }
        advance();
        return name;
    }

    /// The error that the current token does not belong here.
    IllegalArgumentException error() {
        return Lines.syntaxError("DOT", text, matcher.start(kind));
    }
}
