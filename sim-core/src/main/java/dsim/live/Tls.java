package dsim.live;

import com.google.common.base.Throwables;
import dsim.actor.Address;
import dsim.actor.DisconnectCause.Kind;
import io.netty.handler.ssl.SslHandler;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/// TLS for outgoing connections. The server's certificate is always checked against Java's trust store and the host
/// name.
final class Tls {

    private Tls() {}

    static SslHandler client(Address server) throws GeneralSecurityException {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine(server.host(), server.port());
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        if (server.host().matches("[A-Za-z0-9]{1,63}")) { // Java itself sends only names that contain a dot
            parameters.setServerNames(List.of(new SNIHostName(server.host())));
        }
        engine.setSSLParameters(parameters);
        SslHandler handler = new SslHandler(engine);
        handler.setHandshakeTimeoutMillis(0); // the deadline for connecting covers the handshake
        return handler;
    }

    /// The problem that an exception stands for; empty if it does not come from TLS.
    static Optional<Kind> problem(Throwable thrown) {
        if (has(thrown, CertificateExpiredException.class) || has(thrown, CertificateNotYetValidException.class)) {
            return Optional.of(Kind.OUTDATED_CERTIFICATE);
        } else if (Throwables.getRootCause(thrown).getClass() == CertificateException.class) {
            return Optional.of(Kind.WRONG_CERTIFICATE); // Java has no exception of its own for a wrong name
        } else if (has(thrown, CertificateException.class)) {
            return Optional.of(Kind.UNTRUSTED_CERTIFICATE);
        }
        return has(thrown, SSLException.class) || has(thrown, GeneralSecurityException.class)
                ? Optional.of(Kind.TLS_FAILED)
                : Optional.empty();
    }

    private static boolean has(Throwable thrown, Class<? extends Throwable> cause) {
        return Throwables.getCausalChain(thrown).stream().anyMatch(cause::isInstance);
    }
}
