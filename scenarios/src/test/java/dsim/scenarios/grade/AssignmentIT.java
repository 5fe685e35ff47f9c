package dsim.scenarios.grade;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The example `assignment` marks edited copies of its reference solution. A defect breaks one rule, and a dialect
/// none.
@Tag("proof")
class AssignmentIT {

    /// The extra credit of the course: the member ignores all messages for a while, and then holds an election.
    private static final String FEIGNING = """
            def feign(self):
                import random, time
                while True:
                    time.sleep(random.uniform(0, 10))
                    self.is_down = True
                    time.sleep(random.uniform(1, 4))
                    self.is_down = False
                    self.is_asked.set()

            is_down = False

            def run(self):
                threading.Thread(target=self.feign, daemon=True).start()
        """;

    /// Each edit has pairs of a text and its replacement.
    private static final ImmutableMap<String, ImmutableList<String>> EDITS =
            ImmutableMap.<String, ImmutableList<String>>builder()
                    .put(
                            "old",
                            ImmutableList.of(
                                    "HOWDY", "JOIN",
                                    "\"ELECT\"", "\"ELECTION\"",
                                    "GOT_IT", "OK",
                                    "\"I_AM_LEADER\", self.identity", "\"I_AM_LEADER\", self.members",
                                    "I_AM_LEADER", "COORDINATOR",
                                    "print(\"the leader is\", data)", "data.items()"))
                    .put(
                            "feigning",
                            ImmutableList.of(
                                    "    def run(self) -> None:\n",
                                    FEIGNING,
                                    "if data := self.request.recv(4096):",
                                    "if (data := self.request.recv(4096)) and not self.server.is_down:"))
                    .put("serial", ImmutableList.of("thread.start()", "thread.start(); thread.join()"))
                    .put("mute", ImmutableList.of("return \"GOT_IT\"\n", "pass\n"))
                    .put("rash", ImmutableList.of("return \"GOT_IT\" in answers", "return False"))
                    .put(
                            "stubborn",
                            ImmutableList.of(
                                    "return \"GOT_IT\" in answers",
                                    "return bool(threads) and threading.Event().wait(2)"))
                    .put("stale", ImmutableList.of("self.members.update(data)", "pass"))
                    .put("timid", ImmutableList.of("return \"GOT_IT\" in answers", "return bool(answers)"))
                    .put(
                            "restless",
                            ImmutableList.of(
                                    "self.has_leader.set()", "data == max(self.members) and self.has_leader.set()"))
                    .put(
                            "frail",
                            ImmutableList.of(
                                    "self.has_leader.set()",
                                    "self.has_leader.set() if self.identity[0] > 70 else __import__('os')._exit(1)"))
                    .put("deaf", ImmutableList.of("the leader is\", data", "the leader is\", max(self.members)"))
                    .put(
                            "swapped",
                            ImmutableList.of(
                                    "(int(sys.argv[3]), int(sys.argv[4]))", "(int(sys.argv[4]), int(sys.argv[3]))"))
                    .put("opposite", ImmutableList.of("> self.identity", "< self.identity"))
                    .put("verb", ImmutableList.of("I_AM_LEADER", "VICTORY"))
                    .put(
                            "data",
                            ImmutableList.of(
                                    "(\"ELECT\", members)",
                                    "(\"ELECT\", repr(members))",
                                    "update(data)",
                                    "update(eval(data))"))
                    .put("port", ImmutableList.of("int(sys.argv[2])", "7000"))
                    .buildOrThrow();

    private PythonLab lab;

    @BeforeEach
    void createLab(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
        lab.dsim("new python lab --example assignment").assertSays(0);
    }

    private void handIn(String student, String edits) throws IOException {
        String program = Files.readString(lab.directory().resolve("lab/reference/lab2.py"));
        for (String edit : Splitter.on(' ').split(edits)) {
            List<String> pairs = EDITS.get(edit);
            for (int i = 0; i < pairs.size(); i += 2) {
                assertTrue(program.contains(pairs.get(i)), pairs.get(i));
                program = program.replace(pairs.get(i), pairs.get(i + 1));
            }
        }
        lab.write(student + "/lab2.py", "");
        Files.writeString(lab.directory().resolve(student + "/lab2.py"), program);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        old               | 0 | 1 of 1 student passed
        feigning          | 0 | 1 of 1 student passed
        serial            | 0 | 1 of 1 student passed
        mute              | 1 | p1 does not answer the election that p2 sent
        rash              | 1 | p2 announces itself at 21.0
        stubborn          | 1 | p2 announces itself at 23.0
        stale             | 1 | p1 is the highest, but no announcement of it reaches p2
        timid             | 1 | m2 joins at 81 s, p1 is the highest, but no announcement of it
        restless          | 1 | m2 joins at 81 s, the elections do not end
        frail             | 1 | no announcement of it reaches p2
        feigning mute     | 1 | no program ever answers an election
        feigning stubborn | 1 | although m1 answers its election
        feigning frail    | 1 | p2 neither sends nor receives a message
        feigning timid    | 5 | the programs seem to feign failures
        deaf              | 5 | p3 announces itself, but p2 then prints
        swapped           | 5 | the GCD refused p1
        opposite          | 5 | only to lower members
        verb              | 5 | the programs send VICTORY, which no year of the course has
        data              | 5 | m1 cannot read the election
        """)
    void saysWhyInTheShortReport(String edits, int exitCode, String reason) throws IOException {
        handIn("kim", edits);

        lab.dsim("grade lab/lab.yaml kim --seeds 1 --no-variations --brief").assertSays(exitCode, reason);
    }

    /// After a much shorter crash, a correct program may not have won yet either.
    @Test
    void showsAStudentAScenarioThatTheReferencePasses() throws IOException {
        handIn("kim", "timid");

        lab.dsim("grade lab/lab.yaml kim --seeds 1 --no-variations --html m.html")
                .assertSays(1);

        assertTrue(Files.readString(lab.directory().resolve("m-kim.yaml")).contains("{at: 80s, for: 35s, crash: p3}"));
        lab.dsim("run m-kim.yaml").assertSays(1, "p1 is the highest, but no announcement");
        lab.dsim("run m-kim.yaml --set nodes.p.folder=lab/reference").assertSays(0);
    }

    @Test
    void marksAProgramWithABuiltInPortByTheClassList() throws IOException {
        handIn("all/ute", "port");
        lab.write(
                "class.csv",
                Files.readString(lab.directory().resolve("lab/class.csv")).replace("# ute,", "ute,"));
        String grade = "grade lab/lab.yaml all --reference lab/reference --seeds 1";

        lab.dsim(grade).assertSays(5, "a built-in host or port", "after the line 'the GCD has answered None'");
        lab.dsim(grade + " --class class.csv").assertSays(0, "ute passed");
    }
}
