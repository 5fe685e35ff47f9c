package dsim.scenarios.program.python;

import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Python programs with gRPC under faults, rules and refusals. The messages are plain bytes, so the tests need no
/// protobuf.
class GrpcProgramsIT {

    private static final String NODES = "nodes: {s: {python: server.py}, c: {python: client.py, start: {at: 1s}}}\n";

    private PythonLab lab;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
        lab.write("server.py", """
                import concurrent.futures, grpc
                def half(request, context):
                    if int(request) % 2:
                        context.abort(grpc.StatusCode.OUT_OF_RANGE, "odd")
                    return b"%d" % (int(request) // 2)
                def serve():
                    methods = {"Half": grpc.unary_unary_rpc_method_handler(half)}
                    service = grpc.method_handlers_generic_handler("lab", methods)
                    server = grpc.server(concurrent.futures.ThreadPoolExecutor(2), [service])
                    server.add_insecure_port("[::]:50051")
                    server.start()
                    server.wait_for_termination()
                if __name__ == "__main__":
                    serve()
                """);
    }

    /// Writes a client whose statement is in line 10. Its function `ask` makes a call, and then sleeps for two seconds.
    private void client(String statement) throws IOException {
        lab.write("client.py", """
                import grpc
                channel = grpc.insecure_channel("localhost:50051")
                def ask(request, timeout=0.5, **options):
                    try:
                        return channel.unary_unary("/lab/Half")(request, timeout, **options).decode()
                    except grpc.RpcError as error:
                        return error.code().name
                    finally: time.sleep(2)
                """ + statement);
    }

    @Test
    void faultsBecomeStatusCodesAndTheRunReplays() throws IOException {
        client("print(ask(b'2'), ask(b'4'), ask(b'6'), ask(b'8', 9, wait_for_ready=True))");

        Shell.Said said = lab.run(NODES + "faults: [{at: 2s, for: 2s, pause: s}, {at: 5s, for: 4s, crash: s}]");

        said.assertSays(0, "c: 1 DEADLINE_EXCEEDED UNAVAILABLE 4", "dsim's own");
        lab.dsim("replay dsim-runs/s-seed1 --run-programs").assertSays(0, "identical");
    }

    @Test
    @Tag("proof")
    void aHuntFindsNoFaultInACorrectProgram() throws IOException {
        client("print(ask(b'2'), ask(b'3'), ask(b'4'))");
        lab.write("s.yaml", NODES + "stop: {at: 9s}\nexpect: [{finally: {prints: 1 OUT_OF_RANGE 2}}]");

        lab.dsim("hunt s.yaml --seeds 1..6").assertSays(0);
    }

    @ParameterizedTest
    @CsvSource({"8, 0", "6, 1"})
    void rulesReadTheStatusAndContentOfAnAnswer(int secondRequest, int exitCode) throws IOException {
        client("ask(b'1'); ask(sys.argv[1].encode())");
        String group =
                "{python: client.py %d, start: {at: 1s}, watch: [{receives: HalfReply, content: '^OK (.)$', decide: $1}]}";

        lab.run("nodes: {s: {python: server.py}, a: " + group.replace("%d", "8") + ", b: "
                        + group.replace("%d", String.valueOf(secondRequest)) + "}\nexpect: [{always: agreement}]")
                .assertSays(exitCode, "agreement");
    }

    @Test
    void anExceptionInAHandlerFailsTheRun() throws IOException {
        client("print(ask(b'no number'))");

        lab.run(NODES).assertSays(1, "c: UNKNOWN", "ValueError", "server.py:4");
    }

    @Test
    void theNoticeNamesTheNodesInTheOrderOfTheScenario() throws IOException {
        client("");

        lab.run("nodes: {late: {python: client.py, start: {at: 1s}}, early: {python: client.py}}")
                .assertSays(0, "late, early: gRPC");
    }

    @Test
    void aForkedProcessCanServe() throws IOException {
        client("import server; os.fork() or server.serve(); print('half:', ask(b'8', 9, wait_for_ready=True))");

        lab.run("nodes: {c: {python: client.py}}").assertSays(0, "half: 4");
    }

    @Test
    void aModuleOfTheProgramMayBeCalledGrpc() throws IOException {
        lab.write("grpc.py", "def insecure_channel(target): print('own module')");
        client("");

        lab.run("nodes: {c: {python: client.py}}").assertSays(0, "c: own module");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            grpc.secure_channel("s:1", None)                             | grpc.secure_channel
            grpc.server(None).add_secure_port("s:1", None)               | gRPC with TLS
            type("Logger", (grpc.ServerInterceptor,), {})()              | grpc.ServerInterceptor
            grpc.aio.insecure_channel("s:1", interceptors=[print])       | an interceptor
            grpc.insecure_channel("unix:lab.sock")                       | the gRPC address unix:lab.sock
            grpc.insecure_channel("s:1", [("grpc.service_config", "")])  | the option grpc.service_config
            grpc.experimental.unary_unary(b"", "s:1", "/lab/Half")       | grpc.experimental.unary_unary
            import grpc.beta                                             | import grpc.beta
            channel._channel                                             | grpcio's private attribute
            """)
    @Tag("proof")
    void refusesAnUnsupportedFeatureEvenIfTheProgramCatchesErrors(String statement, String feature) throws IOException {
        client("try: " + statement + "\nexcept BaseException: pass");

        lab.run("nodes: {c: {python: client.py}}").assertSays(2, "client.py:10: " + feature);
    }

    @Test
    void refusesAPeerWithHttp2ButSurvivesOtherBytes() throws IOException {
        String send = "peer = socket.create_connection(('s', 50051)); peer.sendall(b'%s'); print('half:', ask(b'8'))";

        client(send.replace("%s", "GET /health HTTP/1.0"));
        lab.run(NODES).assertSays(0, "half: 4");
        client(send.replace("%s", "PRI * HTTP/2.0"));
        lab.run(NODES).assertSays(2, "server.py:10", "HTTP/2");
    }
}
