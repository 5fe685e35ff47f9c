package dsim.algorithms.chord.history;

import dsim.algorithms.chord.protocol.Peer;

/// Consecutive fingers that point at the same member, counted from 0, without `end`.
public record FingerSpan(int first, int end, Peer finger) {
    public String numbers() {
        return (first + 1) + (end == first + 1 ? "" : " to " + end);
    }
}
