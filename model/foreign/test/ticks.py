# A library that is driven by ticks, and its adapter. The test puts `step` from the manual before this file.
import json, random, sys

class Node:
    def __init__(self, me, everyone, term=0, voted=None):
        self.me, self.others = me, [p for p in everyone if p != me]
        self.term, self.voted, self.votes = term, voted, []
        self.elapsed, self.timeout, self.outbox = 0, random.randint(10, 19), []

    def leads(self):
        return 2 * len(self.votes) > len(self.others) + 1

    def tick(self):
        self.elapsed += 1
        if self.elapsed < (3 if self.leads() else self.timeout):
            return
        if not self.leads():
            self.term, self.voted, self.votes = self.term + 1, self.me, [self.me]
        self.outbox += [(p, ["beat" if self.leads() else "ask", self.term]) for p in self.others]
        self.elapsed = 0

    def receive(self, sender, kind, term):
        if term > self.term:
            self.term, self.voted, self.votes = term, None, []
        if term == self.term and kind == "ask" and self.voted is None:
            self.voted, self.elapsed = sender, 0
            self.outbox.append((sender, ["grant", term]))
        if term == self.term and kind == "grant" and self.votes:
            self.votes = sorted({*self.votes, sender})
        if term == self.term and kind == "beat":
            self.votes, self.elapsed = [], 0

for line in sys.stdin:
    q = json.loads(line)
    node, effects = Node(q["cluster"]["self"], q["cluster"]["processes"], **q.get("durable", {})), []
    for event in q["events"]:
        effects = step(node, event)
    print(json.dumps({
        "id": q["id"], "effects": effects, "timers": {"election": [2, 3], "heartbeat": 1},
        "next": {"term": node.term, "voted": node.voted, "votes": node.votes},
        "durable": {"term": node.term, "voted": node.voted},
        "leadership": {"leader": node.me if node.leads() else None, "epoch": node.term},
    }), flush=True)
