"""The collection and cursor objects of `mongosh` scripts."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.javascript import dates
from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Native, Thing, native, text

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.nosql.mongodb.mongosh import Session

BATCH = 20
"""The number of documents that the shell prints at a time."""


def bson(value: Any) -> Any:
    """Convert a JavaScript value to the document form that is sent to the server."""
    if isinstance(value, list):
        return [bson(each) for each in value]
    if not isinstance(value, Thing):
        return None if value is UNDEFINED else value
    if value.kind == "ObjectId":
        return {"$oid": value.items["id"]}
    if value.kind == "Date":
        return {"$date": value.data}
    if value.kind == "RegExp":
        return {"$regex": value.data[0], "$options": value.data[1]}
    return {name: bson(each) for name, each in value.items.items() if each is not UNDEFINED}


def thing(value: Any) -> Any:
    """Convert a value from the server to a JavaScript value."""
    if isinstance(value, list):
        return [thing(each) for each in value]
    if not isinstance(value, dict):
        return value
    if "$oid" in value:
        name = f"ObjectId('{value['$oid']}')"
        return Thing({"id": value["$oid"], "toString": Native(lambda this, *_: name)}, kind="ObjectId")
    if "$date" in value:
        stamp = dates.iso(value["$date"])
        members = {name: Native(lambda this, *_: stamp) for name in ("toISOString", "toJSON", "toString")}
        return Thing(members, kind="Date", data=value["$date"])
    return Thing({name: thing(each) for name, each in value.items()})


class Helper(Native):
    """A mongosh helper function that rejects calls with missing arguments.

    Args:
        function: the implementation.
        session: the mongosh session.
        owner: the name of the class that has the function, for error messages.
    """

    def __init__(self, function: Native, session: Session, owner: str) -> None:
        super().__init__(function.act, function.name, least=function.least)
        self.session, self.owner = session, owner

    def call(self, this: Any, arguments: list[Any]) -> Any:
        """Call the function. Raises Thrown if a required argument is missing."""
        given = [*arguments, *[UNDEFINED] * self.least][: self.least]
        if UNDEFINED in given:
            said = f"Missing required argument at position {given.index(UNDEFINED)} ({self.owner}.{self.name})"
            raise self.session.invalid(said)
        return self.act(this, *arguments)


class Cursor(Thing):
    """The result of `find`: a query that runs when its documents are first read."""

    def __init__(self, collection: Collection, command: dict[str, Any]) -> None:
        super().__init__(kind="Cursor")
        self.collection, self.command = collection, command
        self.rest: list[Any] | None = None
        walker = collection.session.walker

        def each(action: Any) -> Any:
            return walker.list_forEach(self.batch(None), action)

        def more(name: str) -> Native:
            return native(lambda value=UNDEFINED: self._but(name, bson(value)), name)

        self.items = {
            "sort": more("sort"), "limit": more("limit"), "skip": more("skip"), "pretty": native(lambda: self),
            "toArray": native(lambda: self.batch(None)), "forEach": native(each),
            "map": native(lambda action: walker.list_map(self.batch(None), action)),
            "count": native(lambda: len(self.batch(None))), "hasNext": native(lambda: bool(self._left())),
            "next": native(lambda: self._left().pop(0) if self._left() else None),
            "@iterator": native(lambda: self.batch(None)),
        }  # fmt: skip

    def _but(self, name: str, value: Any) -> Cursor:
        self.command = {**self.command, name: value}
        return self

    def _left(self) -> list[Any]:
        if self.rest is None:
            self.rest = self.batch(None)
        return self.rest

    def batch(self, most: int | None = BATCH) -> list[Any]:
        """Run the query, and return at most `most` documents."""
        return list(thing(self.collection.send(self.command)["documents"]))[:most]


class Collection(Thing):
    """A collection of documents."""

    def __init__(self, session: Session, name: str, db: str) -> None:
        super().__init__(kind="Collection")
        self.session, self.name, self.db = session, name, db
        actions = {each[3:]: getattr(self, each) for each in dir(self) if each.startswith("do_")}
        self.items = {each: Helper(native(action, each), session, "Collection") for each, action in actions.items()}
        self.items["toString"] = native(lambda: f"{db or session.db}.{name}")

    def find(self, name: str) -> Any:
        """Look up a method, or else a subcollection with a dotted name."""
        return super().find(name) or (Collection(self.session, f"{self.name}.{name}", self.db),)

    def send(self, command: dict[str, Any]) -> dict[str, Any]:
        """Send a command to the collection's database."""
        return self.session.send(command, self.db)

    def do_find(self, chosen: Any = UNDEFINED, wanted: Any = UNDEFINED) -> Cursor:
        """Return a cursor for `find(filter, projection)`."""
        return Cursor(self, {"find": self.name, "filter": bson(chosen) or {}, "projection": bson(wanted) or {}})

    def do_findOne(self, chosen: Any = UNDEFINED, wanted: Any = UNDEFINED) -> Any:
        """Return the first matching document, or null."""
        found = self.do_find(chosen, wanted)._but("limit", 1).batch()
        return found[0] if found else None

    def do_aggregate(self, *stages: Any) -> Cursor:
        """Return a cursor for an aggregation pipeline."""
        pipeline = stages[0] if stages and isinstance(stages[0], list) else list(stages)
        return Cursor(self, {"aggregate": self.name, "pipeline": bson(pipeline)})

    def _insert(self, documents: list[Any]) -> list[Any]:
        ready = []
        for each in documents:
            document = bson(each)
            if not isinstance(document, dict):
                raise self.session.invalid("Argument at position 0 must be of type object (Collection.insertOne)")
            document = document if "_id" in document else {"_id": bson(self.session.identity()), **document}
            ready.append(document)
        self.send({"insert": self.name, "documents": ready})
        return [thing(each["_id"]) for each in ready]

    def do_insertOne(self, document: Any, *_: Any) -> Thing:
        """Insert one document."""
        return Thing({"acknowledged": True, "insertedId": self._insert([document])[0]})

    def do_insertMany(self, documents: Any, *_: Any) -> Thing:
        """Insert an array of documents."""
        if not isinstance(documents, list):
            raise self.session.invalid('Argument "docs" must be an array of documents')
        found = self._insert(documents)
        return Thing({"acknowledged": True, "insertedIds": Thing({str(at): each for at, each in enumerate(found)})})

    def do_insert(self, documents: Any, *_: Any) -> Thing:
        """Insert one or more documents with the deprecated `insert`."""
        found = self.do_insertMany(documents if isinstance(documents, list) else [documents])
        if not self.session.legacy:
            return found
        if not isinstance(documents, list):
            return Thing({"nInserted": 1}, kind="WriteResult")
        rest = dict.fromkeys(("nUpserted", "nMatched", "nModified", "nRemoved"), 0)
        told = {"writeErrors": [], "writeConcernErrors": [], "nInserted": len(documents), **rest, "upserted": []}
        return Thing(told, kind="BulkWriteResult")

    def _update(self, chosen: Any, changes: Any, options: Any, multi: bool) -> Thing:
        upsert = isinstance(options, Thing) and bool(options.items.get("upsert"))
        identity = self.session.identity()
        done = self.send({"update": self.name, "filter": bson(chosen), "changes": bson(changes), "multi": multi,
                          "upsert": upsert, "id": bson(identity)})  # fmt: skip
        made = identity if done["upserted"] else None
        return Thing({"acknowledged": True, "insertedId": made, "matchedCount": done["n"],
                      "modifiedCount": done["nModified"], "upsertedCount": int(done["upserted"])})  # fmt: skip

    def do_updateOne(self, chosen: Any, changes: Any, options: Any = UNDEFINED) -> Thing:
        """Update the first matching document."""
        return self._update(chosen, changes, options, False)

    do_replaceOne = do_updateOne

    def do_update(self, chosen: Any, changes: Any, options: Any = UNDEFINED) -> Thing:
        """Update documents with the deprecated `update`."""
        multi = isinstance(options, Thing) and bool(options.items.get("multi"))
        found = self._update(chosen, changes, options, multi)
        if not self.session.legacy:
            return found
        names = {"nMatched": "matchedCount", "nUpserted": "upsertedCount", "nModified": "modifiedCount"}
        return Thing({name: found.items[theirs] for name, theirs in names.items()}, kind="WriteResult")

    def do_updateMany(self, chosen: Any, changes: Any, options: Any = UNDEFINED) -> Thing:
        """Update all matching documents."""
        return self._update(chosen, changes, options, True)

    def _delete(self, chosen: Any, multi: bool) -> Thing:
        done = self.send({"delete": self.name, "filter": bson(chosen) or {}, "multi": multi})
        return Thing({"acknowledged": True, "deletedCount": done["n"]})

    def do_deleteOne(self, chosen: Any, *_: Any) -> Thing:
        """Delete the first matching document."""
        return self._delete(chosen, False)

    def do_deleteMany(self, chosen: Any, *_: Any) -> Thing:
        """Delete all matching documents."""
        return self._delete(chosen, True)

    def do_remove(self, chosen: Any = UNDEFINED, *_: Any) -> Thing:
        """Delete matching documents with the deprecated `remove`."""
        found = self._delete(chosen, True)
        told = {"nRemoved": found.items["deletedCount"]}
        return Thing(told, kind="WriteResult") if self.session.legacy else found

    def do_countDocuments(self, chosen: Any = UNDEFINED, *_: Any) -> int:
        """Return the number of matching documents."""
        return len(self.do_find(chosen).batch(None))

    do_count = do_estimatedDocumentCount = do_countDocuments

    def do_distinct(self, name: Any, chosen: Any = UNDEFINED) -> list[Any]:
        """Return the distinct values of a field."""
        found = [each.items[text(name)] for each in self.do_find(chosen).batch(None) if text(name) in each.items]
        return [each for at, each in enumerate(found) if each not in found[:at]]

    def do_drop(self, *_: Any) -> bool:
        """Drop the collection, and return whether it existed."""
        return bool(self.send({"drop": self.name})["existed"])

    def do_createIndex(self, keys: Any, options: Any = UNDEFINED, *_: Any) -> str:
        """Create an index, and return its name."""
        given = bson(options) or {}
        name = given.pop("name", "_".join(f"{each}_{text(value)}" for each, value in keys.items.items()))
        self.send({"createIndexes": self.name, "indexes": [{"key": bson(keys), "name": name, **given}]})
        return str(name)

    do_ensureIndex = do_createIndex

    def do_getIndexes(self) -> Any:
        """Return the collection's indexes."""
        return thing(self.send({"listIndexes": self.name})["documents"])

    def do_dropIndex(self, name: Any) -> Any:
        """Drop one index."""
        return thing(self.send({"dropIndexes": self.name, "index": bson(name)}))

    def do_dropIndexes(self) -> Any:
        """Drop all indexes except the one on `_id`."""
        return self.do_dropIndex("*")

    def do_stats(self, *_: Any) -> Any:
        """Return the collection's statistics."""
        return thing(self.send({"collStats": self.name}))

    def do_findOneAndUpdate(self, chosen: Any, changes: Any, options: Any = UNDEFINED) -> Any:
        """Update the first matching document, and return its old or new version."""
        before = self.do_findOne(chosen)
        self._update(chosen, changes, options, False)
        after = isinstance(options, Thing) and options.items.get("returnDocument") == "after"
        wanted = before if before is None else Thing({"_id": before.items["_id"]})
        return self.do_findOne(wanted) if after and before is not None else before

    def do_findOneAndDelete(self, chosen: Any, *_: Any) -> Any:
        """Delete the first matching document, and return it."""
        before = self.do_findOne(chosen)
        self._delete(chosen, False)
        return before

    def do_renameCollection(self, name: Any, *_: Any) -> Any:
        """Rename the collection."""
        documents = self.send({"find": self.name})["documents"]
        self.send({"drop": self.name})
        self.send({"insert": text(name), "documents": documents})
        return thing({"ok": 1})
