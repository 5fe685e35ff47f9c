// Simulates `requests CLIENTS REQUESTS` or `election NODES` in SimGrid.
// The output is the number of messages and the processor seconds of the simulation.

#include <simgrid/Exception.hpp>
#include <simgrid/s4u.hpp>

#include <cstdio>
#include <ctime>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace s4u = simgrid::s4u;

namespace {

constexpr int MESSAGE_BYTES = 60;
constexpr double ANSWER_SECONDS = 1;

enum class Kind { REQUEST, ANSWER, ELECTION, OK, COORDINATOR };

struct Message {
  Kind kind;
  int sender;
};

// The inboxes of the running nodes.
std::vector<s4u::Mailbox*> inboxes;
long sent = 0;

void send(unsigned to, Kind kind, int sender) {
  sent++;
  if (to < inboxes.size()) {
    inboxes[to]->put_init(new Message{kind, sender}, MESSAGE_BYTES)->detach();
  }
}

// Runs a program on each node, and gives it the node's number.
void simulate(s4u::Engine& engine, int nodes, const std::function<void(int)>& program) {
  s4u::NetZone* zone = s4u::create_empty_zone("all");
  std::vector<s4u::Host*> hosts;
  for (int me = 0; me < nodes; me++) {
    hosts.push_back(zone->create_host(std::to_string(me), 1e9)->seal());
    inboxes.push_back(s4u::Mailbox::by_name(std::to_string(me)));
  }
  zone->seal();
  for (int me = 0; me < nodes; me++) {
    // With a permanent receiver, a message travels at once, as on a socket. Otherwise, it would wait for the call of get.
    inboxes[me]->set_receiver(s4u::Actor::create("node", hosts[me], [=] {
      program(me);
      s4u::this_actor::sleep_for(ANSWER_SECONDS);  // the last messages are still on their way
      inboxes[me]->set_receiver(nullptr);
    }));
  }
  engine.run();
}

void server(int requests) {
  for (int i = 0; i < requests; i++) {
    send(inboxes[0]->get_unique<Message>()->sender, Kind::ANSWER, 0);
  }
}

void client(int me, int requests) {
  for (int i = 0; i < requests; i++) {
    send(0, Kind::REQUEST, me);
    inboxes[me]->get_unique<Message>();
  }
}

// Returns the next message, or null at the deadline.
std::unique_ptr<Message> receive(int me, std::optional<double> deadline) {
  try {
    return deadline ? inboxes[me]->get_unique<Message>(*deadline - s4u::Engine::get_clock()) : inboxes[me]->get_unique<Message>();
  } catch (const simgrid::TimeoutException&) {
    return nullptr;
  }
}

// Takes part in an election that the lowest node starts, and returns the leader.
int bully(int me, int nodes) {
  bool is_electing = false;
  std::optional<double> deadline;
  auto elect = [&] {
    is_electing = true;
    for (int higher = me + 1; higher < nodes; higher++) {
      send(higher, Kind::ELECTION, me);
    }
    deadline = s4u::Engine::get_clock() + ANSWER_SECONDS;
  };
  if (me == 0) {
    elect();
  }
  while (auto message = receive(me, deadline)) {
    if (message->kind == Kind::COORDINATOR) {
      return message->sender;
    } else if (message->kind == Kind::OK) {
      deadline.reset();
    } else {
      send(message->sender, Kind::OK, me);
      if (!is_electing) {
        elect();
      }
    }
  }
  for (int other = 0; other < nodes; other++) {
    if (other != me) {
      send(other, Kind::COORDINATOR, me);
    }
  }
  return me;
}

}  // namespace

int main(int argc, char** argv) {
  s4u::Engine engine(&argc, argv);
  // In SimGrid's simplest network model, the factor is the latency in seconds.
  s4u::Engine::set_config("network/model:Constant");
  s4u::Engine::set_config("network/latency-factor:0.01");
  int size = std::stoi(argv[2]);
  std::clock_t start = std::clock();
  if (std::string(argv[1]) == "requests") {
    int requests = std::stoi(argv[3]);
    simulate(engine, size + 1, [=](int me) { me == 0 ? server(size * requests) : client(me, requests); });
  } else {
    int running = size - 1;  // the highest node has crashed
    int followers = 0;
    simulate(engine, running, [&](int me) { followers += bully(me, size) == running - 1; });
    if (followers != running) {
      std::fputs("The nodes do not all follow the highest running node.\n", stderr);
      return 1;
    }
  }
  std::printf("%ld %f\n", sent, static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC);
}
