package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Context;
import dsim.algorithms.chord.protocol.ChordMessage.Action;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Performed;
import dsim.algorithms.chord.protocol.ChordObservation.Answered;
import dsim.check.Operation;
import java.util.function.Consumer;

/// Reports the requests of clients, also as operations on a map.
final class ClientHistory {

    private final Context<?, ?> context;
    private long operations;

    ClientHistory(Context<?, ?> context) {
        this.context = context;
    }

    /// Reports that a request begins. The result reports its answer and passes it on.
    Consumer<Performed> begin(Action action, Consumer<Performed> onAnswer) {
        ImmutableList<Operation> begun = operations(action);
        begun.forEach(context::emit);
        return answer -> {
            if (answer.isOk()) { // otherwise it may or may not have taken effect
                begun.forEach(operation -> context.emit(
                        new Operation.Done(operation.id(), answer.value().map(Object::toString))));
            }
            context.emit(Answered.of(action, answer));
            onAnswer.accept(answer);
        };
    }

    private ImmutableList<Operation> operations(Action action) {
        return switch (action) {
            case Action.Put put ->
                put.entries().stream()
                        .map(entry -> new Operation.Write(
                                ++operations, entry.key(), entry.value().toString()))
                        .collect(ImmutableList.toImmutableList());
            case Action.Get get -> ImmutableList.of(new Operation.Read(++operations, get.key()));
            case Action.Remove remove -> ImmutableList.of(new Operation.Remove(++operations, remove.key()));
            case Action.Lookup _ -> ImmutableList.of();
        };
    }
}
