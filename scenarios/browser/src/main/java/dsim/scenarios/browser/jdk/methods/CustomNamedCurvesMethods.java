package dsim.scenarios.browser.jdk.methods;

import dsim.actor.ByteString;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.asn1.x9.X9ECPoint;
import org.bouncycastle.math.ec.ECCurve;
import org.bouncycastle.math.ec.custom.sec.SecP256K1Curve;

/// Replaces methods of [org.bouncycastle.crypto.ec.CustomNamedCurves], which refers to all curves.
public final class CustomNamedCurvesMethods {

    private static final String GENERATOR = "0479be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798"
            + "483ada7726a3c4655da4fbfc0e1108a8fd17b448a68554199c47d08ffb10d4b8";

    private CustomNamedCurvesMethods() {}

    public static X9ECParameters getByName(String name) {
        if (!name.equals("secp256k1")) {
            throw new UnsupportedOperationException(name);
        }
        ECCurve curve = new SecP256K1Curve();
        X9ECPoint generator = new X9ECPoint(curve, ByteString.ofHex(GENERATOR).toByteArray());
        return new X9ECParameters(curve, generator, curve.getOrder(), curve.getCofactor());
    }
}
