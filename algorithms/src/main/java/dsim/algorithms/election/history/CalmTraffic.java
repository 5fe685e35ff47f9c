package dsim.algorithms.election.history;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Decides whether an announcement after a crash was the whole election, as in Bully's best case. It was, unless the
/// nodes have sent a type before it that they do not send in calm times.
///
/// The calm time is the later half of the time between the first crash and the last announcement or start before it.
/// The earlier half may still contain late messages of an election.
final class CalmTraffic {

    private final Map<String, Long> lastSentNanos = new HashMap<>();
    private final Set<String> calm = new HashSet<>();
    private final Set<String> sent = new HashSet<>();
    private final Set<String> sentBeforeAnnouncement = new HashSet<>();
    private long lastChangeNanos;
    private boolean hasCrashed;
    private boolean hasAnnouncedSinceCrash;

    /// Notes a message of an unknown type.
    ///
    /// @param isAcknowledgement whether it replies to an announcement, and so cannot have started the election
    void onUnknown(String type, long nowNanos, boolean isAcknowledgement) {
        lastSentNanos.put(type, nowNanos);
        if (!isAcknowledgement) {
            sent.add(type);
        }
    }

    void onStart(long nowNanos) {
        lastChangeNanos = nowNanos;
    }

    void onAnnouncement(long nowNanos) {
        lastChangeNanos = nowNanos;
        hasAnnouncedSinceCrash = hasCrashed;
        sentBeforeAnnouncement.addAll(sent);
    }

    void onCrash(long nowNanos) {
        if (!hasCrashed) {
            lastSentNanos.forEach((type, nanos) -> {
                if (nanos - lastChangeNanos > nowNanos - nanos) {
                    calm.add(type);
                }
            });
        }
        hasCrashed = true;
        lastChangeNanos = nowNanos;
    }

    /// From now on, judges only the election after the next crash.
    void forgetEarlierElections() {
        sent.clear();
        sentBeforeAnnouncement.clear();
        hasCrashed = false;
        hasAnnouncedSinceCrash = false;
    }

    /// Whether a type may have started an election.
    boolean mayStartElection(String type) {
        return !hasAnnouncedSinceCrash || (sentBeforeAnnouncement.contains(type) && !calm.contains(type));
    }
}
