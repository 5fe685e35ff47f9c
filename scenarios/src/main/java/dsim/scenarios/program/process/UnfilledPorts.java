package dsim.scenarios.program.process;

import com.google.common.collect.ImmutableList;
import dsim.check.Basis;
import dsim.check.Doubt;
import dsim.scenarios.program.Gap;
import dsim.sim.socket.Host;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Remembers the placeholders such as `{port:gcd}` that dsim has filled with 0, because the node had no port yet. If
/// that node binds its port later, a program has been given a wrong port, and the run proves nothing.
final class UnfilledPorts implements Doubt.Source {

    private record Use(String node, Host host) {}

    private final Map<String, Use> firstByServer = new LinkedHashMap<>();

    void add(String node, Host host, String server) {
        firstByServer.putIfAbsent(server, new Use(node, host));
    }

    @Override
    public List<Doubt> doubts() {
        return firstByServer.entrySet().stream()
                .filter(each -> each.getValue().host.firstPortOf(each.getKey()).isPresent())
                .map(each -> Gap.of(
                        each.getValue().node,
                        Doubt.Kind.MISLEADING,
                        List.of(Basis.Common.WHOLE_RUN),
                        "was given 0 for {port:" + each.getKey() + "}, because " + each.getKey()
                                + " bound its port only later",
                        "Give the group of " + each.getValue().node + " a later 'start'"))
                .collect(ImmutableList.toImmutableList());
    }
}
