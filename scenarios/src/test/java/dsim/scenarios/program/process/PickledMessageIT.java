package dsim.scenarios.program.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dsim.scenarios.program.ProgramLab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The oracle is CPython, which prints each value beside its pickle.
class PickledMessageIT {

    private static final String PROGRAM = """
    import pickle
    from collections import Counter, deque
    from dataclasses import dataclass
    from datetime import date, datetime, time, timedelta, timezone
    from decimal import Decimal

    @dataclass(frozen=True)
    class Vote:
        term: int
        voters: object

    class Slots:
        __slots__ = ["term"]
        def __init__(self): self.term = 3
        def __repr__(self): return "Slots(term=3)"

    twice = {1, 2}
    for value in [
        3, None, True, (), [], {}, "", b"", bytes([0, 255]), 2.5, 2**70, set(), frozenset(), {1, 3}, frozenset({"a"}),
        [twice, twice], {frozenset({1}): 2}, 1 - 2j, 1.5j, range(5), range(1, 9, 2), slice(1, 2), ValueError("no", 2),
        date(2000, 1, 2), time(0, 0), time(1, 2, 3), datetime(2000, 1, 2), datetime(2000, 1, 2, 3, 4, 0, 500_000),
        datetime(2000, 1, 2, tzinfo=timezone.utc), timezone(timedelta(hours=2)), timedelta(), timedelta(-1, 0, 5),
        Decimal("1.50"), deque([1, 2]), Counter("aab"), Vote(2, {Vote(1, None)}), {Vote(1, "a"): [Slots()]},
    ]:
        for protocol in range(2, 6):
            print(pickle.dumps(value, protocol).hex(), repr(value))
    for value in datetime(2020, 11, 1, 1, 30, fold=1), time(1, 30, fold=1):
        print(pickle.dumps(value, 4).hex(), repr(value))
    for protocol in 0, 1:
        print(pickle.dumps(Vote(2, {1}), protocol).hex(), Vote(2, {1}))
    print(pickle.dumps({8, 1, 16}).hex(), "{1, 8, 16}")
    print("00000005" + pickle.dumps(1).hex() + "00000005" + pickle.dumps(2).hex(), 1, 2)
    print((pickle.dumps(1) + b"END").hex(), 1, b"END")
    """;

    @Tag("proof")
    @Test
    void showsValuesAsPythonPrintsThemAndSurvivesAnyDamage(@TempDir Path directory) throws IOException {
        List<String> lines = new ProgramLab(directory)
                .with("p.py", PROGRAM)
                .run("nodes: {p: {python: p.py}}")
                .lines();

        assertThat(lines).hasSizeGreaterThan(150);
        for (String line : lines) {
            byte[] pickle = HexFormat.of().parseHex(line, 0, line.indexOf(' '));
            assertThat(Content.withWholePickles(pickle)).isEqualTo(new Content(line.substring(line.indexOf(' ') + 1)));
            for (int bit = 0; bit < Byte.SIZE * pickle.length; bit++) {
                byte[] damaged = pickle.clone();
                damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
                assertThatCode(() -> Content.withWholePickles(damaged)).doesNotThrowAnyException();
            }
        }
    }
}
