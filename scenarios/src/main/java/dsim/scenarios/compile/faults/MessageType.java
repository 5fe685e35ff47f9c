package dsim.scenarios.compile.faults;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.scenarios.compile.nodes.ProgramFormat;
import dsim.scenarios.compile.value.Route;
import dsim.scenarios.model.Group;
import dsim.scenarios.schema.Scalar;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.yaml.Json;
import dsim.scenarios.yaml.Suggestions;
import dsim.scenarios.yaml.Tree;
import dsim.trace.MessageIdentity;
import java.util.Optional;

/// The type of references to a single message, in the notation of reports: `p1->p3 Election#2`.
final class MessageType extends ValueType<MessageIdentity> {

    static final ValueType<MessageIdentity> MESSAGE = new MessageType();

    private static final Scalar<MessageIdentity> TEXT = new Scalar<>(
            "a message such as p1->p3 Election#2", Json.text("\\S+->\\S+ \\w+#[1-9][0-9]*"), Group::message);

    private MessageType() {
        super("a message such as p1->p3 Election#2");
    }

    @Override
    public Optional<MessageIdentity> read(Tree tree, Scope scope) {
        return TEXT.read(tree, scope).filter(known -> {
            if (known.from().equals(known.to())) {
                return scope.refuse(tree.place(), Route.TO_ITSELF).isPresent();
            }
            return isNode(known.from(), tree, scope)
                    && isNode(known.to(), tree, scope)
                    && isSent(known.type(), known.from(), tree, scope);
        });
    }

    private static boolean isNode(Address node, Tree tree, Scope scope) {
        Optional<ImmutableList<Address>> nodes = scope.nodes(node.host());
        if (nodes.equals(Optional.of(ImmutableList.of(node)))) {
            return true;
        }
        Optional<String> wrong = nodes.isPresent()
                ? Optional.of("a message needs one sender and one receiver, but '" + node.host() + "' is a group")
                : scope.unknown(node.host(), ImmutableSet.of());
        wrong.ifPresent(sentence -> scope.diagnostics().problem(tree.place(), sentence));
        return false;
    }

    private static boolean isSent(String type, Address by, Tree tree, Scope scope) {
        ImmutableSet<AlgorithmDefinition<?, ?, ?>> algorithms = scope.algorithmsOf(ImmutableList.of(by));
        if (algorithms.stream().anyMatch(each -> each.hasOpenMessageTypes() || ProgramFormat.isProgram(each))) {
            return true; // the types are known only when the program has run
        }
        ImmutableSortedSet<String> types = algorithms.stream()
                .flatMap(algorithm -> algorithm.messageTypes().stream())
                .collect(ImmutableSortedSet.toImmutableSortedSet(String::compareTo));
        return algorithms.isEmpty()
                || types.contains(type)
                || scope.refuse(
                                tree.place(),
                                "unknown message type '" + type + "' of "
                                        + algorithms.asList().getFirst() + ". " + Suggestions.hint(type, types))
                        .isPresent();
    }

    @Override
    public ImmutableMap<String, Object> schema() {
        return TEXT.schema();
    }
}
