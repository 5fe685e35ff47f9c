package dsim.algorithms.bitcoin.crypto;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.ByteString;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;

class Secp256k1Test {

    private static final String X_OF_GENERATOR = "79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";

    /// With the private key and the nonce 1, BIP 340's s is 1 plus the challenge.
    @Test
    void acceptsAKnownSchnorrSignatureOnlyWithItsOwnMessage() {
        ByteString key = ByteString.ofHex(X_OF_GENERATOR);
        ByteString challenge = Digests.tagged("BIP0340/challenge", ByteString.ofHex(X_OF_GENERATOR.repeat(2) + "0102"));
        BigInteger s = new BigInteger(1, challenge.toByteArray()).add(BigInteger.ONE);
        String signature = X_OF_GENERATOR + "%064x".formatted(s);

        for (int attempt = 0; attempt < 2; attempt++) {
            assertTrue(Secp256k1.verifiesSchnorr(key, ByteString.ofHex(signature), ByteString.ofHex("0102")));
            assertFalse(Secp256k1.verifiesSchnorr(key, ByteString.ofHex(signature), ByteString.ofHex("0103")));
            assertFalse(Secp256k1.verifiesSchnorr(key, ByteString.ofHex(signature + "01"), ByteString.ofHex("02")));
        }
    }

    /// If the private key and the nonce are both 1, the public key is the generator, r is its x coordinate, and s is r
    /// plus the hash.
    @Test
    void acceptsAKnownSignatureOnlyWithItsOwnKeyAndHash() {
        ByteString key = ByteString.ofHex("02" + X_OF_GENERATOR);
        ByteString hash = ByteString.ofHex("00".repeat(31) + "01");
        BigInteger r = new BigInteger(X_OF_GENERATOR, 16);
        BigInteger s = r.add(BigInteger.ONE);
        EcdsaSignature signature = new EcdsaSignature(r, s);

        for (int attempt = 0; attempt < 2; attempt++) {
            assertTrue(Secp256k1.verifies(key, signature, hash));
            assertFalse(Secp256k1.verifies(ByteString.ofHex("03" + X_OF_GENERATOR), signature, hash));
            assertFalse(Secp256k1.verifies(key, signature, ByteString.ofHex("00".repeat(31) + "02")));
            assertFalse(Secp256k1.verifies(key, new EcdsaSignature(r, r), hash));
            assertFalse(Secp256k1.verifies(key, new EcdsaSignature(s, s), hash));
        }
    }
}
