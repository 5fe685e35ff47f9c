"""Clock programs that speak as those of published labs do. Servers print their port first.

cristian-server text|epoch        cristian-client text|epoch PORT
berkeley-master report|ask        berkeley-slave report|ask PORT OFFSET_SECONDS

The protocols have no framing, so a busy machine may deliver two messages at once; the last one counts. The Berkeley programs print
offsets in minutes, which no delay changes. A master that asks begins its next round when a line is typed.
"""
import datetime, re, socket, sys, threading, time

program, dialect = sys.argv[1:3]
PAUSE = 0.3  # 5 s in the labs
TIME = r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d{6})?"


def say(*words):
    print(*words, flush=True)


def now(offset=0.0):
    return datetime.datetime.now() + datetime.timedelta(seconds=offset)


def last_time(text):
    return datetime.datetime.fromisoformat(re.findall(TIME, text)[-1])


def listener():
    server = socket.create_server(("127.0.0.1", 0))
    say(server.getsockname()[1])
    return server


def connected():
    return socket.create_connection(("127.0.0.1", int(sys.argv[3])))


def cristian_server():
    server = listener()
    while True:
        connection, _ = server.accept()
        if dialect == "text":
            connection.sendall(str(now()).encode())
        else:
            float(connection.recv(1024).decode())
            connection.sendall(str(time.time()).encode())
        connection.close()


def cristian_client():
    """Discards the answers whose round trip is too long for whole seconds, as Cristian does."""
    while True:
        asked = now()
        with connected() as connection:
            if dialect == "epoch":
                connection.sendall(str(time.time()).encode())
            text = connection.recv(1024).decode()
        half = (now() - asked) / 2
        server = datetime.datetime.fromisoformat(text) if dialect == "text" else datetime.datetime.fromtimestamp(float(text))
        if half.total_seconds() < 0.4:
            return say("server is ahead by", round((server - asked - half).total_seconds()))


def berkeley_master():
    """Leaves itself out. In the first dialect it adds the mean of master minus slave, which is the wrong way round."""
    server = listener()
    offsets = {}

    def first(connection, slave):
        while True:
            text = connection.recv(1024).decode()
            if not text:
                return
            offsets[slave] = (now() - last_time(text)).total_seconds()
            say("slave is behind by", round(offsets[slave] / 60), "min")
            connection.sendall(str(now(sum(offsets.values()) / len(offsets))).encode())

    def second(connection, slave):
        while True:
            connection.sendall(("0" + str(now())).encode())
            text = connection.recv(1024).decode()
            if text in ("", "-1"):
                return
            offsets[slave] = int(text)
            say("slave is ahead by", round(offsets[slave] / 60), "min")
            correction = round(sum(offsets.values()) / (1 + len(offsets))) - offsets[slave]
            say("correction:", correction)
            connection.sendall(("1" + str(correction)).encode())
            input()

    while True:
        connection, slave = server.accept()
        threading.Thread(target=first if dialect == "report" else second, args=(connection, slave), daemon=True).start()


def berkeley_slave():
    """In the first dialect it prints the time that it is told and keeps its own."""
    master, offset = connected(), float(sys.argv[4])

    def receive():
        while text := master.recv(1024).decode():
            say("told to add", round((last_time(text) - now(offset)).total_seconds() / 60), "min")

    if dialect == "report":
        threading.Thread(target=receive, daemon=True).start()
        while True:
            master.sendall(str(now(offset)).encode())
            time.sleep(PAUSE)
    master.sendall(str(int((now(offset) - last_time(master.recv(1024).decode())).total_seconds())).encode())
    while text := master.recv(1024).decode():
        if correction := re.sub("0" + TIME, "", text):
            return say("told to add", round(int(correction[1:]) / 60), "min")


globals()[program.replace("-", "_")]()
