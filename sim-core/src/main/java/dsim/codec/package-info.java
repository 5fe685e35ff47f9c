/// The binary encoding of messages, and the transports that carry them.
///
/// `RecordCodec` derives the encoding of a message from the components of its record, and a `Transport` says how
/// messages travel over UDP or TCP. Received bytes may be anything, so a decoder has to bound its work and refuse
/// malformed input.
@NullMarked
package dsim.codec;

import org.jspecify.annotations.NullMarked;
