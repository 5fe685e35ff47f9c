package dsim.scenarios.hunt.shrink;

import static dsim.scenarios.hunt.shrink.DraftEntries.FAULTS;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.run.trail.Disturbance.Noise;
import dsim.scenarios.schema.Quantity;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The step of shrinking that replaces faults of the network by the loss or the delay of single messages.
public record SingleMessages(Candidates search) {

    private static final int MESSAGES_MAX = 400;

    /// How many more lost messages may replace the loss of the network, which can be any of thousands.
    private static final int OF_NETWORK = 6;

    void shrink() {
        loseSingleMessages();
        delaySingleMessages();
    }

    /// Replaces faults that drop messages, and the loss of the network, by the loss of single messages.
    private void loseSingleMessages() {
        ImmutableList<Tree> others = search.best().draft().list(FAULTS).stream()
                .filter(fault -> !DraftEntries.kindOf(fault).dropsMessages())
                .collect(ImmutableList.toImmutableList());
        boolean isLossy = search.best().draft().get("network", "loss").isPresent()
                && Noise.of(search.best().result().scenario().network()).contains(Noise.LOSS);
        int replaced = search.best().draft().list(FAULTS).size() - others.size() + (isLossy ? 1 : 0);
        if (replaced > 0) {
            ImmutableList<Tree> single = messages().lost().stream()
                    .map(lost -> ScenarioDraft.value("{lose: " + lost.message() + "}"))
                    .collect(ImmutableList.toImmutableList());
            replace(
                    isLossy
                            ? search.best().draft().with("network.loss", "")
                            : search.best().draft(),
                    others,
                    single,
                    2 * replaced + (isLossy ? OF_NETWORK : 0));
        }
    }

    /// Replaces faults that slow messages by the delay of single ones.
    private void delaySingleMessages() {
        for (Tree fault : search.best().draft().list(FAULTS)) {
            Optional<Long> by = ((Tree.Mapping) fault).value("slow").flatMap(slow -> DraftEntries.duration(slow, "by"));
            if (by.isPresent()) {
                long from = DraftEntries.duration(fault, "at").orElse(0L);
                long to = from + DraftEntries.duration(fault, "for").orElse(Long.MAX_VALUE / 2);
                String delay = Quantity.DURATION.text(by.get());
                ImmutableList<Tree> single = messages().delivered().stream()
                        .filter(sent -> sent.sentAtNanos() >= from
                                && sent.sentAtNanos() <= to
                                && sent.latencyNanos() >= by.get())
                        .map(sent ->
                                ScenarioDraft.value("{delay: {message: " + sent.message() + ", by: " + delay + "}}"))
                        .collect(ImmutableList.toImmutableList());
                ImmutableList<Tree> others = search.best().draft().list(FAULTS).stream()
                        .filter(other -> !FlowText.of(other).equals(FlowText.of(fault)))
                        .collect(ImmutableList.toImmutableList());
                replace(search.best().draft(), others, single, 2);
            }
        }
    }

    private SentMessages messages() {
        SentMessages messages = new SentMessages();
        search.repeat(messages);
        return messages;
    }

    /// Keeps the replacement if few messages are enough.
    private void replace(ScenarioDraft draft, ImmutableList<Tree> others, ImmutableList<Tree> single, int most) {
        Predicate<ImmutableList<Tree>> areEnough =
                some -> search.fails(draft.withList(FAULTS, ImmutableList.copyOf(Iterables.concat(others, some))));
        search.tryTogether(() -> fewest(single, areEnough, most).isPresent());
    }

    /// The fewest messages that are enough; empty if even all messages are not enough, or if too many of them remain.
    public static <T> Optional<ImmutableList<T>> fewest(
            List<T> messages, Predicate<ImmutableList<T>> areEnough, int most) {
        if (messages.size() > MESSAGES_MAX || !areEnough.test(ImmutableList.copyOf(messages))) {
            return Optional.empty();
        }
        return Optional.of(ListMinimizer.minimal(messages, areEnough)).filter(few -> few.size() <= most);
    }
}
