package dsim.algorithms.bitcoin.protocol.client;

import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.Context;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.InvalidFrame;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Verack;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Version;
import dsim.algorithms.bitcoin.protocol.FrameError;
import dsim.algorithms.bitcoin.protocol.NetAddress;

/** A peer that follows a script: what it says to each message. Without one for a message it does what it should until the handshake is over. */
final class ScriptedPeer implements Actor<BitcoinMessage, ScriptedPeer.Nothing> {

    /** It waits for nothing. */
    enum Nothing {}

    /** What it does about a message; answers whether it was in the script. */
    interface Script {
        boolean answer(BitcoinMessage said, ScriptedPeer peer);
    }

    /** A service bit, and a height, as honest peers have them. */
    static final Version HONEST = new Version(70_015, 9, 0, NetAddress.NONE, NetAddress.NONE, 77, "/odd/", 4312, true);

    private final Context<BitcoinMessage, Nothing> context;
    private final Script script;
    private Address caller = Address.of("nobody", 1);

    private ScriptedPeer(Script script, Context<BitcoinMessage, Nothing> context) {
        this.script = script;
        this.context = context;
    }

    static ActorFactory<BitcoinMessage, Nothing> role(Script script) {
        return context -> new ScriptedPeer(script, context);
    }

    void say(BitcoinMessage message) {
        context.send(caller, message);
    }

    void sayBytes(byte... bytes) {
        say(new InvalidFrame(FrameError.NO_MAGIC, "", "", ByteString.of(bytes)));
    }

    void close() {
        context.close(caller);
    }

    @Override
    public void onMessage(Address from, BitcoinMessage message) {
        caller = from;
        if (!script.answer(message, this) && message instanceof Version) {
            say(HONEST);
            say(new Verack());
        }
    }
}
