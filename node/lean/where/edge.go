package where

import (
	"encoding/json"
	"fmt"

	"github.com/quorate/quorate/shard/jsonop"
)

// Edge returns what [Order.After] wants to go on after a document: one with the
// same place in the order, and nothing else. False: the order has no such places.
func (o Order) Edge(doc map[string]any) (json.RawMessage, bool) {
	if o.near != nil {
		return nil, false
	}
	edge := map[string]any{keyID: doc[keyID]}
	for _, key := range o.keys {
		found := key.at.values(doc)
		if len(found) == 0 {
			continue
		}
		value := found[0]
		switch normal(value).(type) {
		case map[string]any:
			value = map[string]any{} // they all have one place
		case []any:
			value = []any{}
		}
		if _, _, err := jsonop.Apply(edge, true, key.at, jsonop.Set, value); err != nil {
			return nil, false // by a value, and by something in it
		}
	}
	text, err := jsonop.Encode(edge)
	return text, err == nil
}

// After returns the place that an edge stands for; nil: there is no edge.
func (o Order) After(edge json.RawMessage) (*Place, error) {
	if len(edge) == 0 {
		return nil, nil
	}
	decoded, err := jsonop.Decode(edge)
	doc, ok := decoded.(map[string]any)
	if err != nil || !ok || o.near != nil {
		return nil, fmt.Errorf("%w: nothing can be found after %.100s", ErrInvalid, edge)
	}
	place := o.PlaceOf(doc)
	return &place, nil
}

// Narrow returns a query that finds what another one finds after an edge, and
// perhaps more: where the order is by a time that all have, an index then begins
// at the edge.
func (o Order) Narrow(query, edge json.RawMessage) json.RawMessage {
	column, down := o.First()
	if len(edge) == 0 || column != "createdAt" && column != "updatedAt" {
		return query
	}
	var at map[string]json.RawMessage
	if json.Unmarshal(edge, &at) != nil || len(at[column]) == 0 {
		return query
	}
	if len(query) == 0 {
		query = json.RawMessage("{}")
	}
	op := "$gte"
	if down {
		op = "$lte"
	}
	return fmt.Appendf(nil, `{"$and":[%s,{%q:{%q:%s}}]}`, query, column, op, at[column])
}
