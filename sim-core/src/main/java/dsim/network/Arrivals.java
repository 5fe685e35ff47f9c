package dsim.network;

/** @deprecated use {@link DeliveryTimes} */
@Deprecated
public final class Arrivals extends DeliveryTimes {}
