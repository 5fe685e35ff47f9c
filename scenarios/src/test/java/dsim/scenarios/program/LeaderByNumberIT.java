package dsim.scenarios.program;

import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Beside dsim's member 300/1000001, a program may print one number of each identity.
class LeaderByNumberIT {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"40, 1000001, 0", "40, 300, 0", "40, 1000002, 1", "40, 1234567, 1", "350, 1234567, 0", "350, 1000001, 1"
    })
    void onlyTheRightNumberPasses(int days, int printed, int exitCode) throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("member.py", """
        import pickle, socket, time
        me, door = (%d, 1234567), socket.create_server(("127.0.0.1", 0))
        print("I am", me[1])
        with socket.create_connection(("localhost", 23600)) as gcd:
            gcd.send(pickle.dumps(("HOWDY", (me, door.getsockname()))))
            members = pickle.loads(gcd.recv(999))
        if me == max(members):
            with socket.create_connection(members[min(members)]) as other:
                other.send(pickle.dumps(("I_AM_LEADER", me)))
        print("Leader is %d")
        time.sleep(9)
        """.formatted(days, printed));

        lab.run("""
        stop: {at: 1200ms}
        nodes:
          gcd: {run: gcd, params: {dialect: f25}}
          q: {run: gcd-bully, params: {dialect: f25}, identity: [{days: 300, su-id: 1000001}]}
          p:
            python: member.py
            start: 1s
            watch: [{line: 'Leader is (.+)', leader: $1}, {line: 'I am (.+)', id: $1}]
        expect: [{finally: leader-agreed}]
        """).assertSays(exitCode);
    }
}
