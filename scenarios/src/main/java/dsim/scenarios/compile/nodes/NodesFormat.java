package dsim.scenarios.compile.nodes;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.scenarios.compile.nodes.GroupFormat.DeclaredGroup;
import dsim.scenarios.compile.nodes.GroupFormat.ResolvedGroup;
import dsim.scenarios.compile.value.TargetType;
import dsim.scenarios.model.Group;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.yaml.Json;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import java.util.Optional;
import java.util.regex.Pattern;

/// The format of `nodes:`.
public final class NodesFormat extends ValueType<ImmutableList<Group>> {

    /// Names of groups must be valid host names.
    private static final Pattern NAME = Pattern.compile("[A-Za-z]([A-Za-z0-9_-]{0,61}[A-Za-z0-9])?");

    private static final int GROUPS_MAX = 1000;

    private final GroupFormat format;

    public NodesFormat(AlgorithmRegistry registry) {
        super("a mapping such as {p: {run: bully, count: 7}}");
        this.format = new GroupFormat(registry);
    }

    @Override
    public Optional<ImmutableList<Group>> read(Tree tree, Scope scope) {
        if (!(tree instanceof Tree.Mapping mapping)) {
            refuse(tree, scope);
            return unknown(scope);
        } else if (mapping.entries().isEmpty()) {
            scope.refuse(tree.place(), "a scenario needs nodes: add a group such as p: {run: bully, count: 7}");
            return unknown(scope);
        } else if (mapping.entries().size() > GROUPS_MAX) {
            scope.refuse(
                    tree.place(),
                    "a scenario may have at most " + GROUPS_MAX + " groups, not "
                            + mapping.entries().size());
            return unknown(scope);
        }
        return groups(mapping, scope);
    }

    /// The result for invalid groups. Unknown names in other sections may refer to them and are not reported.
    static Optional<ImmutableList<Group>> unknown(Scope scope) {
        scope.setIncomplete();
        return Optional.empty();
    }

    private Optional<DeclaredGroup> declare(String name, SourceRange key, Tree tree, Scope scope) {
        if (!NAME.matcher(name).matches()) {
            return scope.refuse(
                    key,
                    "invalid group name: begin with a letter, and use English letters, digits, hyphens and underscores,"
                            + " such as 'p' or 'seed-node'");
        } else if (name.equals(Scope.ALL) || name.equals(TargetType.LAST_CRASHED)) {
            return scope.refuse(key, "'" + name + "' is a reserved word: choose another name");
        } else if (!(tree instanceof Tree.Mapping mapping)) {
            return scope.refuse(tree.place(), "expected a group such as {run: bully, count: 7}, found " + tree.noun());
        } else {
            return Optional.of(format.declare(name, key, mapping, scope));
        }
    }

    /// Declares all groups before it resolves their parameters, which may name nodes of other groups.
    private Optional<ImmutableList<Group>> groups(Tree.Mapping mapping, Scope scope) {
        ImmutableList<DeclaredGroup> declared = mapping.entries().entrySet().stream()
                .flatMap(entry ->
                        declare(
                                entry.getKey(),
                                entry.getValue().key(),
                                entry.getValue().value(),
                                scope)
                                .stream())
                .collect(ImmutableList.toImmutableList());
        if (declared.size() < mapping.entries().size()) {
            scope.setIncomplete();
        }
        NodeGroups.refuseEqualNames(
                declared.stream().map(DeclaredGroup::mapping).toList(), scope);
        if (ProgramFormat.hasPrograms(scope)
                && declared.stream().mapToLong(DeclaredGroup::size).sum() > ProgramFormat.NODES_MAX) {
            return scope.refuse(
                    mapping.place(), "a scenario with programs may have at most " + ProgramFormat.NODES_MAX + " nodes");
        }
        ImmutableList.Builder<ResolvedGroup> resolved = ImmutableList.builder();
        long nodes = 0;
        for (DeclaredGroup group : declared) {
            Optional<ResolvedGroup> known = format.resolve(group, scope);
            known.ifPresent(resolved::add);
            nodes += known.map(each -> each.group().size()).orElse(0);
            if (nodes > Group.MOST) {
                return scope.refuse(group.key(), "this group exceeds the limit of " + Group.MOST + " nodes");
            }
        }
        ImmutableList<ResolvedGroup> groups = resolved.build();
        refuseRoles(mapping, scope);
        if (groups.size() != mapping.entries().size()) {
            return Optional.empty();
        }
        refuseUnused(groups, scope);
        ReachFormat.refuseAmbiguousHosts(groups, scope);
        GroupCompatibility.check(
                groups.stream()
                        .filter(each -> !ProgramFormat.isProgram(each.group().algorithm()))
                        .collect(ImmutableList.toImmutableList()),
                scope);
        return Optional.of(groups.stream()
                .map(each -> ProgramFormat.hasPrograms(scope) ? ReachFormat.withPartners(each, groups) : each.group())
                .collect(ImmutableList.toImmutableList()));
    }

    /// Reports servers that no parameter refers to, except in live runs, where other programs can connect.
    private static void refuseUnused(ImmutableList<ResolvedGroup> groups, Scope scope) {
        groups.stream()
                .filter(each -> each.group().algorithm().isServer()
                        && groups.size() > 1
                        && !scope.isLive()
                        && !ProgramFormat.hasPrograms(scope)
                        && !scope.hasContact(each.group().addresses()))
                .forEach(each -> scope.refuse(
                        each.key(), "these nodes are unused: no parameter of another group refers to them"));
    }

    private static void refuseRoles(Tree.Mapping mapping, Scope scope) {
        mapping.entries().forEach((name, entry) -> {
            if (scope.roles().contains(name)) {
                scope.refuse(entry.key(), "'" + name + "' is a role of nodes in this scenario: choose another name");
            }
        });
    }

    @Override
    public ImmutableMap<String, Object> schema() {
        return ImmutableMap.of(
                "type",
                "object",
                "minProperties",
                1,
                "propertyNames",
                Json.object("pattern", "^" + NAME.pattern() + "$"),
                "additionalProperties",
                format.schema());
    }
}
