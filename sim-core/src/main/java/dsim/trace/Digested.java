package dsim.trace;

import dsim.actor.ByteString;

/// The form in which the subject of an event goes into the digest.
final class Digested {

    /// The name and the components of this record are format: its fingerprints are in stored digests.
    record Payload(String type, String text, ByteString bytes, boolean isDatagram) {}

    private Digested() {}

    static Object of(Object subject) {
        if (subject instanceof Refinement refined) {
            return refined.earlierSubject();
        }
        return subject instanceof dsim.trace.Payload payload
                ? new Payload(payload.digestType(), payload.text(), payload.bytes(), payload.isDatagram())
                : subject;
    }
}
