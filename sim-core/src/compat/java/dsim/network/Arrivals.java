package dsim.network;

/** @deprecated use {@link DeliveryTimes} */
@Deprecated(since = "0.2.0")
public final class Arrivals extends DeliveryTimes {}
