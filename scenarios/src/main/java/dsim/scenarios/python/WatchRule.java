package dsim.scenarios.python;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A rule of {@code watch:}: a printed line sets facts of its node. In their values, {@code $1} is the first group of the pattern.
 *
 * @param id the identity by which other nodes name this one
 * @param leader {@value #SELF}, {@value #NONE}, {@value #OTHER}, or the identity of the leader
 */
public record WatchRule(LinePattern line, Optional<Template> id, Optional<Template> leader) {

    public static final String SELF = "self";
    public static final String NONE = "none";
    static final String OTHER = "other";

    private static final Pattern GROUP = Pattern.compile("\\$([0-9])");

    /** Checks that there is a fact, and that its groups exist. */
    public WatchRule {
        checkArgument(id.isPresent() || leader.isPresent(), "a rule needs 'leader' or 'id', such as 'leader: self'");
        for (Template value : Stream.concat(id.stream(), leader.stream()).toList()) {
            for (Matcher group = GROUP.matcher(value.text()); group.find(); ) {
                checkArgument(
                        Integer.parseInt(group.group(1)) <= line.groups(),
                        "'line' has no group for %s: mark one with parentheses",
                        group.group());
            }
        }
    }

    /**
     * The facts that a line sets; none if it does not match.
     *
     * @param expand fills the placeholders for the node
     */
    public ImmutableList<ProgramObservation> facts(String printed, Function<Template, String> expand) {
        if (!line.isIn(printed)) {
            return ImmutableList.of();
        }
        Function<Template, String> value = template -> GROUP.matcher(expand.apply(template))
                .replaceAll(group -> Matcher.quoteReplacement(line.group(printed, Integer.parseInt(group.group(1)))));
        ImmutableList.Builder<ProgramObservation> facts = ImmutableList.builder();
        id.map(value).map(ProgramObservation.HasId::new).ifPresent(facts::add);
        leader.map(value).map(ProgramObservation.KnowsLeader::new).ifPresent(facts::add);
        return facts.build();
    }
}
