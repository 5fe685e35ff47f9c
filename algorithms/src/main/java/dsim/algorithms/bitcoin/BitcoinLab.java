package dsim.algorithms.bitcoin;

import com.google.common.base.Ascii;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation;
import dsim.algorithms.bitcoin.protocol.peer.ServedBlocks;
import dsim.algorithms.lab.Input.Places;
import dsim.algorithms.lab.Lab;
import dsim.algorithms.lab.Tally;

/// The lab in which a client fetches a block from a peer, and tampers with it.
public final class BitcoinLab {

    public static final Lab LAB = Lab.named("bitcoin", "Bitcoin")
            .exercises("bitcoin-tampered-block")
            .topic("blockchain")
            .metric("fetch.duration")
            .input("--su-id", "1234567", "your student number; modulo 10,000, it selects the block")
            .input(
                    "--height",
                    "151",
                    "the block, up to 10,000; --su-id overrides it",
                    new Places.UpTo(ServedBlocks.REGTEST_EXTENDED.heightMax(), "su-id"))
            .input("--tx", "0", "the transaction to change, counted from 0")
            .input("--output", "0", "the output to change, counted from 0")
            .input("--show", "mined", "how far the tampered block is repaired")
            .experiment("Which block belongs to my student number?", "--su-id 4100200")
            .experiment("What if the block contains signed payments?", "--height 151")
            .experiment("What if I change another transaction?", "--height 151 --tx 2")
            .experiment("What if the tampered block is mined again?", "--show mined")
            .experiment("Can mining hide the change of a signed payment?", "--height 151 --show mined")
            .build();

    private BitcoinLab() {}

    /// The blocks that a client has fetched and submitted, or that a peer has judged.
    static Tally tally() {
        return new Tally()
                .notes(
                        ClientObservation.Fetched.class,
                        got -> "fetched block " + got.height() + ", with the hash "
                                + got.block().hash())
                .notes(
                        ClientObservation.PeerReacted.class,
                        reacted -> "submitted the block " + Tally.quoted(reacted.offer()) + " to "
                                + reacted.peer().name() + ": "
                                + Ascii.toLowerCase(reacted.outcome().name()).replace('_', ' '))
                .counts(PeerObservation.Connected.class, "completed", "handshake")
                .counts(PeerObservation.BlockAccepted.class, "accepted", "block")
                .counts(PeerObservation.BlockRejected.class, "rejected", "block");
    }
}
