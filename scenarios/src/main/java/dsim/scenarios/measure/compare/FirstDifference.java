package dsim.scenarios.measure.compare;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dsim.document.Numbers;
import dsim.scenarios.run.text.EventText;
import dsim.scenarios.run.text.RunText;
import dsim.trace.MessageTypes;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// The place at which two runs part.
///
/// @param inA some events of the first run, which include its first different event
/// @param inB the events of the second run, from the same event number on
/// @param at the position of the first different event in both lists
public record FirstDifference(ImmutableList<TraceEvent> inA, ImmutableList<TraceEvent> inB, int at) {

    private static final int EVENT_TEXT_MAX = 120;

    public static FirstDifference of(ImmutableList<TraceEvent> inA, ImmutableList<TraceEvent> inB) {
        int at = 0;
        while (at < Math.min(inA.size(), inB.size())
                && EventText.json(inA.get(at)).equals(EventText.json(inB.get(at)))) {
            at++;
        }
        return new FirstDifference(inA, inB, at);
    }

    /// The time of the earlier of the two different events; empty if the texts of all events are equal.
    OptionalLong nanos() {
        return Stream.of(inA, inB)
                .filter(events -> at < events.size())
                .mapToLong(events -> events.get(at).timeNanos())
                .min();
    }

    /// Says when the runs part, and what happens next in each run; empty if that is unknown.
    public String sentence(String nameOfA, String nameOfB) {
        if (nanos().isEmpty()) {
            return "";
        }
        String when = "The runs part at " + RunText.time(nanos().getAsLong());
        if (at >= Math.min(inA.size(), inB.size()) || !words(inA.get(at)).equals(words(inB.get(at)))) {
            return when + ": in " + nameOfA + ", " + next(inA) + "; in " + nameOfB + ", " + next(inB) + ".";
        }
        long delay = inB.get(at).timeNanos() - inA.get(at).timeNanos();
        if (delay == 0) {
            return when + ", when " + words(inA.get(at)) + ".";
        }
        return when + ", when " + words(inA.get(at)) + " in " + (delay > 0 ? nameOfA : nameOfB) + ". In "
                + (delay > 0 ? nameOfB : nameOfA) + ", that happened "
                + Numbers.seconds(Numbers.inSeconds(Math.abs(delay)))
                + " later.";
    }

    private String next(List<TraceEvent> events) {
        if (at >= events.size()) {
            return "nothing more happened";
        }
        String time = RunText.time(events.get(at).timeNanos());
        return words(events.get(at)) + (time.equals(RunText.time(nanos().orElseThrow())) ? "" : " at " + time);
    }

    /// Whether both runs go on with the same type of subject, so that only its content tells them apart.
    private boolean differsInContent() {
        if (at >= Math.min(inA.size(), inB.size())) {
            return false;
        }
        Object a = inA.get(at).subject();
        Object b = inB.get(at).subject();
        return MessageTypes.nameOf(a).equals(MessageTypes.nameOf(b))
                && !a.toString().equals(b.toString());
    }

    private String words(TraceEvent event) {
        String subject = EventText.of(event.subject());
        String node = event.node().host();
        String words = switch (event.kind()) {
            case TIMER_SET -> node + " set the timer " + subject;
            case TIMER_CANCEL -> node + " cancelled the timer " + subject;
            case DUPLICATE -> subject + " from " + node + " to " + event.peer().host() + " was duplicated";
            default -> EventText.words(event);
        };
        boolean needsOnlyType = subject.endsWith("[]") || (event.message() != 0 && !differsInContent());
        return words.replace(
                subject,
                needsOnlyType ? MessageTypes.nameOf(event.subject()) : Ascii.truncate(subject, EVENT_TEXT_MAX, "…"));
    }
}
