package dsim.algorithms.uppercase.lab;

import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Lab;

/// The lab in which two clients send a text to a server, which answers in upper case.
public final class UppercaseLab {

    public static final Lab LAB = Lab.named("uppercase", "first sockets")
            .scenario("uppercase-datagram-lost")
            .topic("sockets")
            .metric("requests.done")
            .input("--text", "hello", "the text that both clients send")
            .input("--transport", "tcp", "the protocol: udp or tcp")
            .input("--answer-within", "1s", "how long a client waits")
            .input("--service-time", "50ms", "how long the server needs for an answer")
            .input(Input.LATENCY)
            .experiment("What does the server answer to my own text?", "--text hello")
            .experiment("Does TCP repeat the lost text?", "--transport tcp")
            .experiment("What if nothing is lost?", "--set faults=[]")
            .experiment("How long does an answer take on a slow network?", "--latency 300ms")
            .experiment("What if the client gives up sooner?", "--answer-within 1s")
            .build();

    private UppercaseLab() {}
}
