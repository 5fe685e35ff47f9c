package dsim.scenarios.browser.jdk.methods;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/// Replaces methods of [Matcher].
public final class MatcherMethods {

    private MatcherMethods() {}

    @SuppressWarnings("JdkObsolete") // TeaVM's Matcher appends only to a StringBuffer
    public static String replaceAll(Matcher matcher, Function<MatchResult, String> replacement) {
        matcher.reset();
        StringBuffer text = new StringBuffer();
        while (matcher.find()) {
            matcher.appendReplacement(text, replacement.apply(matcher.toMatchResult()));
        }
        return matcher.appendTail(text).toString();
    }

    public static Stream<MatchResult> results(Matcher matcher) {
        matcher.reset();
        List<MatchResult> results = new ArrayList<>();
        while (matcher.find()) {
            results.add(matcher.toMatchResult());
        }
        return results.stream();
    }
}
