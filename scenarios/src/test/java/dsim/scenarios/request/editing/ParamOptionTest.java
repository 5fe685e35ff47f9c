package dsim.scenarios.request.editing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Param;
import dsim.scenarios.registry.AlgorithmRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/// How the parameters of a configuration become the arguments and options of a command.
class ParamOptionTest {

    public enum Pace {
        SLOW,
        VERY_FAST
    }

    /// The command is `SERVER FILE` or `SERVER KEY VALUE`.
    public record Config(
            @Param(value = "the server", byDefault = "server", position = 1)
            Address server,

            @Param(value = "a table", position = 2, file = true)
            Optional<String> table,

            @Param(value = "a key", position = 2, label = "KEY")
            Optional<String> key,

            @Param(value = "its value", position = 3) Optional<String> value,

            @Param(value = "a second server", absent = "none")
            Optional<Address> backup,

            @Param(value = "a certificate", file = true) Optional<String> certificate,
            @Param("the ports") ImmutableList<Integer> ports,
            @Param("the most attempts") OptionalInt tries,
            @Param("the timeout") Duration within,
            @Param(value = "the pace", byDefault = "slow") Pace pace) {}

    private final ImmutableList<ParamOption> options = ParamOption.of(Config.class);

    private List<String> namesOf(Predicate<ParamOption> condition) {
        return options.stream().filter(condition).map(ParamOption::name).toList();
    }

    @Test
    void makesAnArgumentOfEachParameterWithAPosition() {
        assertThat(options)
                .map(ParamOption::label)
                .containsExactly(
                        "HOST:PORT",
                        "FILE",
                        "KEY",
                        "TEXT",
                        "--backup HOST:PORT",
                        "--certificate FILE",
                        "--ports N",
                        "--tries N",
                        "--within TIME",
                        "--pace slow|very-fast");
    }

    @Test
    void requiresOnlyAParameterThatIsNotOptionalAndHasNoDefault() {
        assertEquals(List.of("ports", "within"), namesOf(ParamOption::isRequired));
    }

    @Test
    void takesOnlyAnAddressThatIsNotOptionalForThePeer() {
        assertEquals(List.of("server"), namesOf(ParamOption::isPeer));
    }

    @Test
    void readsAWordAsNoValueOnlyForTheParameterThatDeclaresIt() {
        assertEquals(List.of("backup"), namesOf(option -> option.isNone("none")));
        assertThat(namesOf(option -> option.isNone(""))).doesNotContain("server", "ports", "within", "pace");
    }

    @Test
    void letsAnArgumentReplaceOnlyTheFileAtItsOwnPosition() {
        assertThat(options.stream()
                        .flatMap(file -> namesOf(option -> option.replaces(file)).stream()
                                .map(name -> name + " for " + file.name())))
                .containsExactly("key for table");
    }

    @Test
    void offersNoParameterThatOnlyStoredScenariosContain() {
        var algorithm = AlgorithmRegistry.ofClassPath().algorithm("gcd-bully").orElseThrow();

        assertThat(ParamOption.of(algorithm.config()))
                .filteredOn(option -> option.isOfferedBy(algorithm))
                .map(ParamOption::name)
                .isNotEmpty()
                .doesNotContain("join-verb");
    }
}
