package dsim.network;

/** The deprecated methods of {@link Network}. */
public sealed interface DeprecatedNetworkMethods permits Network {

    /** @deprecated use {@link Network#begin(LinkFault)} */
    @Deprecated(since = "0.2.0")
    default int begin(Disturbance disturbance) {
        return ((Network) this).begin(disturbance.asLinkFault());
    }

    /** @deprecated use {@link Network#affected} */
    @Deprecated(since = "0.2.0")
    default long touched(int handle) {
        return ((Network) this).affected(handle);
    }
}
