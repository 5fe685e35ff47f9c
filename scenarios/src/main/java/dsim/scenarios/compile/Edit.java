package dsim.scenarios.compile;

import com.google.common.base.Ascii;
import dsim.scenarios.compile.nodes.StartType;
import dsim.scenarios.yaml.Diagnostic;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.TreePath;
import java.util.List;
import java.util.Optional;

/// One change of a scenario: a path, its new value, and who has asked for it. Errors in an edit are reported when it is
/// applied.
public final class Edit {

    /// Who has chosen the value. dsim may revise its own edits, but never the user's edits.
    public enum Author {
        USER,
        DSIM
    }

    /// An option with its value as the user has typed them, such as `--crash p2@20s`.
    public record Given(String option, String value) {

        private static final int SHOWN_MAX = 300;

        /// Whether the user has typed a path of the scenario.
        public boolean namesPath() {
            return option.equals(SET) || option.equals(VARY);
        }

        public List<String> words() {
            return List.of(option, value);
        }

        /// The option as a heading or a message shows it. A pasted table would hide what follows, so it is cut.
        public Given shortened() {
            return new Given(option, Ascii.truncate(value, SHOWN_MAX, "..."));
        }

        @Override
        public String toString() {
            return option + " " + shortened().value;
        }
    }

    public static final String SET = "--set";
    public static final String VARY = "--vary";

    private final Author author;
    private final Given given;
    private final String path;
    private final String text;
    private final SourceRange place;
    private final Optional<TreePath> steps;

    /// The new value; empty if the edit removes the old value.
    private final Optional<Tree> value;

    private final Diagnostics errors = new Diagnostics();

    /// Parses an edit.
    ///
    /// @param setting `path=value`, such as `nodes.p.count=9`
    public Edit(Author author, Given given, String setting) {
        String option = (given.option().equals(VARY) ? VARY : SET) + " ";
        Source origin = Source.commandLine(option + setting);
        int equals = setting.indexOf('=');
        this.author = author;
        this.given = given;
        this.path = equals < 0 ? setting : setting.substring(0, equals);
        this.text = equals < 0 ? "" : setting.substring(equals + 1);
        int shown = Math.min(path.codePointCount(0, path.length()), origin.columns(1) - option.length());
        this.place = new SourceRange(origin, 1, 1, option.length() + 1, Math.max(1, shown));
        this.steps = equals < 0 ? Optional.empty() : TreePath.parse(path, place);
        if (steps.isEmpty()) {
            errors.problem(place, "expected PATH=VALUE, such as nodes.p.count=9");
        } else if (isWithin(ScenarioFormat.USE)) {
            errors.problem(place, "'use' is allowed in files only");
        }
        this.value = errors.isClean() ? ScenarioTree.valueAtEnd(origin, text, errors) : Optional.empty();
    }

    /// The edit for a value of `--set`.
    public static Edit set(String setting) {
        return new Edit(Author.USER, new Given(SET, setting), setting);
    }

    /// An edit that dsim adds by itself.
    public static Edit ofDsim(String setting) {
        return new Edit(Author.DSIM, new Given(SET, setting), setting);
    }

    public Author author() {
        return author;
    }

    public Given given() {
        return given;
    }

    public String path() {
        return path;
    }

    /// The value as YAML; empty if the edit removes the old value.
    public String text() {
        return text;
    }

    /// Whether this edit changes the value at a path, or a part of that value.
    public boolean isWithin(String outer) {
        return TreePath.contains(outer, path);
    }

    public Optional<ShortOption> shortOption() {
        return ShortOption.named(given.option());
    }

    /// The fault of `--crash` or `--partition`; empty for other edits.
    public Optional<ShortFault> fault() {
        return shortOption().filter(ShortOption::isFault).flatMap(option -> ShortFault.parse(option, given.value()));
    }

    /// Whether an error lies in a text that dsim has written for the user's option, so that its position would not help
    /// the user.
    public boolean hides(Diagnostic problem) {
        return contains(problem.place()) && !given.namesPath();
    }

    public boolean contains(SourceRange range) {
        return range.origin() == place.origin();
    }

    void applyTo(Tree.Mapping scenario, Diagnostics diagnostics) {
        diagnostics.open(place.origin());
        errors.problems().forEach(error -> diagnostics.problem(error.place(), error.sentence()));
        errors.warnings().forEach(warning -> diagnostics.warning(warning.place(), warning.sentence()));
        if (errors.isClean() && (value.isPresent() || !text.strip().startsWith("#"))) {
            StartType.keysOfMember(path, scenario)
                    .map(keys -> TreePath.of(keys, place))
                    .orElseGet(steps::orElseThrow)
                    .put(scenario, value.map(Tree::copy), diagnostics);
        }
    }

    /// The edit as a value of `--set`.
    @Override
    public String toString() {
        return path + "=" + text;
    }
}
