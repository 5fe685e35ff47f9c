package dsim.scenarios.live.judge;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.Observation;
import dsim.algorithm.Algorithm;
import dsim.check.RoleTracker;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Addresses;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/// The result of a node whose algorithm declares none.
class RoleResultIT {

    @TempDir
    private Path directory;

    record Config() {}

    record Crowned() implements Observation {}

    private record Pretender(Context<Crowned, Void> context, boolean isKing) implements Actor<Crowned, Void> {

        @Override
        public void onStart() {
            if (isKing) {
                context.emit(new Crowned());
            }
        }

        @Override
        public void onMessage(Address from, Crowned message) {}

        @Override
        public void onTimer(Void timer) {}
    }

    private static final class Monarchs implements RoleTracker {

        private final List<Address> crowned = new ArrayList<>();

        @Override
        public void on(TraceEvent event) {
            if (event.subject() instanceof Crowned) {
                crowned.add(event.node());
            }
        }

        @Override
        public ImmutableList<Address> holders() {
            return ImmutableList.copyOf(crowned);
        }
    }

    @Test
    void saysWhichLocalNodesClaimARole() throws IOException {
        Algorithm<?, ?, ?> court = Algorithm.<Config, Crowned, Void>named(
                        "court",
                        Config.class,
                        Crowned.class,
                        (group, context) -> new Pretender(context, group.group().equals("king")))
                .summary("one node crowns itself")
                .role("monarch", "the crowned node", Monarchs::new)
                .build();
        Files.writeString(
                directory.resolve("court.yaml"),
                "{stop: {at: 1h}, nodes: {page: {run: court}, king: {run: court}, envoy: {run: court}}}");
        Addresses.write(directory, "page", "king", "envoy");
        Shell shell = Shell.in(directory).with(AlgorithmRegistry.of(ImmutableList.of(court)));

        try (Running process = shell.start(Addresses.only("page,king", "court.yaml --json --record court.rec"))) {
            String report = process.records(directory.resolve("court.rec"), "Crowned")
                    .stop()
                    .out();

            String answer =
                    JsonMapper.shared().readTree(report).required("answer").toString();
            assertTrue(answer.contains("page does not claim the role 'monarch'."), answer);
            assertTrue(answer.contains("king claims the role 'monarch'."), answer);
            assertFalse(answer.contains("envoy claims") || answer.contains("envoy does not claim"), answer);
        }
    }
}
