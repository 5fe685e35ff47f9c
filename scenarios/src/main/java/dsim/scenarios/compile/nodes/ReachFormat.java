package dsim.scenarios.compile.nodes;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.node.Behaviour;
import dsim.scenarios.compile.nodes.GroupFormat.ResolvedGroup;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Reach;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.Template;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Json;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import dsim.sim.socket.Ipv4;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The keys `host` and `port` of a group: the addresses that programs have built in.
final class ReachFormat {

    private static final Pattern NAME = Pattern.compile("(?=.*[A-Za-z])[\\w.-]{1,253}");
    private static final ValueType<ImmutableList<Template>> SEVERAL = ValueTypes.list(WatchFormat.TEMPLATE);

    private static final ValueType<ImmutableList<Template>> NAMES = new ValueType<>("a host name or a list") {
        @Override
        public Optional<ImmutableList<Template>> read(Tree tree, Scope scope) {
            return tree instanceof Tree.Listing
                    ? SEVERAL.read(tree, scope)
                    : WatchFormat.TEMPLATE.read(tree, scope).map(ImmutableList::of);
        }

        @Override
        public ImmutableMap<String, Object> schema() {
            return Json.anyOf(WatchFormat.TEMPLATE.schema(), SEVERAL.schema());
        }
    };

    static final Parameter<Optional<ImmutableList<Template>>> HOST = Parameter.of(
            "host", ValueTypes.maybe(NAMES), "host names or IPv4 addresses by which programs reach a node");
    static final Parameter<Optional<Template>> PORT = Parameter.of(
            "port",
            ValueTypes.maybe(WatchFormat.TEMPLATE),
            "the port at which programs reach an actor (default: the port that 'dsim serve' uses)");

    private static final Parameter<Boolean> ANY_HOST = Parameter.of("any-host", ValueTypes.BOOLEAN, "true", "");

    private ReachFormat() {}

    /// Reads the keys. Invalid entries are reported and left out.
    static Reach read(GroupFormat.DeclaredGroup group, Scope scope) {
        Tree.Mapping mapping = group.mapping();
        ImmutableListMultimap.Builder<Address, String> hosts = ImmutableListMultimap.builder();
        Map<Address, Integer> ports = new LinkedHashMap<>();
        for (Template host : HOST.read(mapping, scope).flatMap(given -> given).orElse(ImmutableList.of())) {
            expand(host, mapping.valuePlace(HOST.name()), group, scope, (node, text) -> hosts.put(node, host(text)));
        }
        Set<List<Object>> taken = new HashSet<>();
        ImmutableListMultimap<Address, String> names = hosts.build();
        PORT.read(mapping, scope)
                .flatMap(given -> given)
                .ifPresent(port -> expand(port, mapping.valuePlace(PORT.name()), group, scope, (node, text) -> {
                    ports.put(node, ValueTypes.count(2, 65535).parse(text));
                    checkArgument(
                            taken.add(ImmutableList.of(names.get(node), text)),
                            "two nodes would have port %s: write \"{%s+n}\"",
                            text,
                            text);
                }));
        return new Reach(names, ImmutableMap.copyOf(ports), false);
    }

    /// A program has a loopback address and one of its own, so a server that checks the host of its clients accepts
    /// any.
    static void acceptAnyHost(Tree.Mapping params, Parameters declared, Scope scope) {
        if (declared.names().contains(ANY_HOST.name())
                && ProgramFormat.hasPrograms(scope)
                && params.value(ANY_HOST.name()).isEmpty()) {
            ANY_HOST.read(params, scope);
        }
    }

    /// The group, with the note whether it names a program or a server for local members, or a program asks for its
    /// port.
    static Group withPartners(ResolvedGroup resolved, List<ResolvedGroup> all) {
        Group group = resolved.group();
        ImmutableSet<String> named = resolved.mapping().mapping("params").stream()
                .flatMap(ReachFormat::texts)
                .collect(ImmutableSet.toImmutableSet());
        boolean hasPartners = all.stream().anyMatch(other -> {
            boolean isProgram = ProgramFormat.isProgram(other.group().algorithm());
            boolean isNamed = named.contains(other.group().name())
                    || other.group().addresses().stream().anyMatch(node -> named.contains(node.host()));
            return isProgram
                    ? isNamed || texts(other.mapping()).anyMatch(text -> asksForPort(text, group))
                    : isNamed && other.mapping().text("params", "hosts").equals(Optional.of("local"));
        });
        return group.with(new Reach(group.reach().hosts(), group.reach().ports(), hasPartners));
    }

    /// Refuses a host that is also the name of a node on another machine. Messages and printed lines could mean either
    /// node.
    static void refuseAmbiguousHosts(List<ResolvedGroup> all, Scope scope) {
        if (all.stream()
                .noneMatch(each -> each.group().program().config() instanceof ProgramSettings settings
                        && settings.edition().has(Behaviour.UNAMBIGUOUS_HOSTS))) {
            return;
        }
        Map<String, String> groupsByNode = new LinkedHashMap<>();
        for (ResolvedGroup each : all) {
            Group group = each.group();
            for (Address node : group.addresses()) {
                if (group.reach().hosts().get(node).stream().noneMatch(node.host()::equalsIgnoreCase)) {
                    groupsByNode.put(Ascii.toLowerCase(node.host()), group.name());
                }
            }
        }
        for (ResolvedGroup each : all) {
            for (Map.Entry<Address, String> host : each.group().reach().hosts().entries()) {
                String group = groupsByNode.get(Ascii.toLowerCase(host.getValue()));
                if (group != null) {
                    scope.refuse(
                            each.mapping().valuePlace(HOST.name()),
                            "'" + host.getValue() + "' is both the host of "
                                    + host.getKey().host() + " and the name of another node." + " Rename the group '"
                                    + group + "', or give both nodes this host if they share a machine");
                    break;
                }
            }
        }
    }

    private static boolean asksForPort(String text, Group group) {
        return group.addresses().stream().anyMatch(node -> text.contains("{port:" + node.host() + "}"));
    }

    private static Stream<String> texts(Tree tree) {
        if (tree instanceof Tree.Mapping mapping) {
            return mapping.entries().values().stream().flatMap(entry -> texts(entry.value()));
        }
        return tree instanceof Tree.Listing list
                ? list.items().stream().flatMap(ReachFormat::texts)
                : Stream.of(((Tree.Leaf) tree).text());
    }

    private static void expand(
            Template template,
            SourceRange place,
            GroupFormat.DeclaredGroup group,
            Scope scope,
            BiConsumer<Address, String> to) {
        try {
            checkArgument(
                    ProgramFormat.hasPrograms(scope),
                    "hosts and ports are for programs, and no group has 'python' or 'java'");
            group.numbers(scope)
                    .forEach((node, number) -> to.accept(node, template.expand(node.host(), number, group.fullSize())));
        } catch (IllegalArgumentException e) {
            scope.refuse(place, String.valueOf(e.getMessage()));
        }
    }

    private static String host(String text) {
        checkArgument(
                Ipv4.isAddress(text) || NAME.matcher(text).matches(),
                "expected a host name or an IPv4 address without a port, found '%s'",
                text);
        return text;
    }
}
