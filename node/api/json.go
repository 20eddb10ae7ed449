package api

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// The JSON of the server API is protobuf's JSON mapping, with two differences:
//
//   - The value of a property is embedded as JSON instead of base64. A property is a custom key-value pair, and
//     protobuf stores its value as bytes that hold JSON.
//   - The server API adds the fields "text" and "as_user".

// MaxBodyBytes bounds a request's JSON.
const MaxBodyBytes = 256 << 10

// holdsJSON reports whether a field is a map of properties.
func holdsJSON(f protoreflect.FieldDescriptor) bool {
	return f.IsMap() && f.MapValue().Kind() == protoreflect.BytesKind
}

// EmptyListsParameter is the query parameter that selects [Operation.EncodeWithEmptyLists].
const EmptyListsParameter = "empty_lists"

// userField is the request field that names the user to act as. It works like the header X-Quorate-User, but needs no
// percent-encoding.
const userField = "as_user"

// Decode decodes the operation's request. An empty body is an empty request. The error is a *wire.Error. Decode refuses
// the field "as_user" instead of silently dropping it. Use [Operation.DecodeAs] to accept that field.
func (o Operation) Decode(body []byte) (*pb.Request, error) {
	req, user, err := o.DecodeAs(body)
	if user != "" {
		return nil, wire.Errorf(wire.CodeInvalid, o.Name, "there is no field %q", userField)
	}
	return req, err
}

// DecodeAs is like [Operation.Decode], but also returns the user in "as_user". The user is empty if the field is
// absent.
func (o Operation) DecodeAs(body []byte) (*pb.Request, wire.UserID, error) {
	if body = bytes.TrimSpace(bytes.TrimPrefix(body, []byte("\xef\xbb\xbf"))); len(body) == 0 {
		body = []byte("{}")
	}
	if !utf8.Valid(body) {
		return nil, "", wire.Errorf(wire.CodeInvalid, o.Name, "the body is not UTF-8")
	}
	var fields jsonObject
	if err := json.Unmarshal(body, &fields); err != nil {
		return nil, "", o.malformed(err.Error())
	}
	user, err := takeUser(fields)
	if err != nil {
		return nil, "", wire.Errorf(wire.CodeInvalid, o.Name, "%s %v: give a user's id, or omit the field to act as the app", userField, err)
	}
	req := &pb.Request{}
	converted, err := conversion{jsonToBase64, readContent}.fields(maps.Clone(fields), o.request.Message())
	if _, refused := errors.AsType[*wire.Error](err); refused {
		return nil, "", protocol.WithOp(o.Name, err)
	}
	if err == nil {
		err = protojson.Unmarshal(converted, req.ProtoReflect().Mutable(o.request).Message().Interface())
	}
	if err != nil {
		return nil, "", o.malformed(cmp.Or(explainFields("", fields, o.request.Message()), err.Error()))
	}
	return req, user, nil
}

func (o Operation) malformed(why string) error {
	return wire.Errorf(wire.CodeInvalid, o.Name, "the body is no JSON object of this operation, see /v1/openapi.json: %s", why)
}

// takeUser removes the field "as_user" from a request, and returns the field's value. It refuses null and an empty ID.
// Otherwise a back end that passes one of those by mistake would act with the app's rights.
func takeUser(fields jsonObject) (wire.UserID, error) {
	value, named := fields[userField]
	if !named {
		return "", nil
	}
	delete(fields, userField)
	user, ok := stringOf(value)
	if !ok {
		return "", errors.New("is not a text")
	}
	return wire.UserID(user), wire.ValidID(user)
}

// stringOf decodes a JSON string. It decodes null as an empty string. It uses protojson, which refuses half a surrogate
// pair, whereas encoding/json would silently replace it.
func stringOf(value json.RawMessage) (text string, ok bool) {
	var holder pb.Element
	err := protojson.Unmarshal(fmt.Appendf(nil, `{"text":%s}`, value), &holder)
	return holder.GetText(), err == nil
}

func fieldOf(m protoreflect.MessageDescriptor, name string) protoreflect.FieldDescriptor {
	return cmp.Or(m.Fields().ByName(protoreflect.Name(name)), m.Fields().ByJSONName(name))
}

// Encode encodes the operation's response. It omits empty lists and maps.
func (o Operation) Encode(resp *pb.Response) ([]byte, error) { return o.encode(resp, addText) }

// EncodeWithEmptyLists is [Operation.Encode], but includes empty lists and maps.
func (o Operation) EncodeWithEmptyLists(resp *pb.Response) ([]byte, error) {
	return o.encode(resp, func(m protoreflect.MessageDescriptor, fields jsonObject) error {
		addEmptyLists(m, fields)
		return addText(m, fields)
	})
}

func (o Operation) encode(resp *pb.Response, visit visitor) ([]byte, error) {
	body, err := protojson.MarshalOptions{UseProtoNames: true}.Marshal(resp.ProtoReflect().Get(o.response).Message().Interface())
	if err != nil {
		return nil, err
	}
	return conversion{base64ToJSON, visit}.object(body, o.response.Message())
}

func addEmptyLists(m protoreflect.MessageDescriptor, fields jsonObject) {
	for i := range m.Fields().Len() {
		f := m.Fields().Get(i)
		switch name := string(f.Name()); {
		case fields[name] != nil:
		case f.IsList():
			fields[name] = json.RawMessage("[]")
		case f.IsMap():
			fields[name] = json.RawMessage("{}")
		}
	}
}

// jsonToBase64 converts a property's value from embedded JSON to the base64 string that protojson expects.
func jsonToBase64(value json.RawMessage) (json.RawMessage, error) { return json.Marshal([]byte(value)) }

// base64ToJSON is the inverse of jsonToBase64.
func base64ToJSON(value json.RawMessage) (json.RawMessage, error) {
	return base64.StdEncoding.AppendDecode(nil, bytes.Trim(value, `"`))
}

// converter rewrites one JSON value.
type converter func(json.RawMessage) (json.RawMessage, error)

// jsonObject is a JSON object whose values are not decoded.
type jsonObject = map[string]json.RawMessage

// visitor may change the fields of an object. It runs after the nested objects have been converted.
type visitor func(protoreflect.MessageDescriptor, jsonObject) error

// conversion converts between the JSON of the server API and that of protobuf.
type conversion struct {
	property converter // converts the value of each property
	visit    visitor
}

func (c conversion) object(body json.RawMessage, m protoreflect.MessageDescriptor) (json.RawMessage, error) {
	var all jsonObject
	if err := json.Unmarshal(body, &all); err != nil {
		return nil, err
	}
	return c.fields(all, m)
}

func (c conversion) fields(all jsonObject, m protoreflect.MessageDescriptor) (_ json.RawMessage, err error) {
	for name, value := range all {
		if all[name], err = c.value(value, fieldOf(m, name)); err != nil {
			return nil, err
		}
	}
	if all != nil { // a nil map is JSON null
		if err := c.visit(m, all); err != nil {
			return nil, err
		}
	}
	return marshal(all)
}

func (c conversion) value(value json.RawMessage, f protoreflect.FieldDescriptor) (json.RawMessage, error) {
	objectOf := func(m protoreflect.MessageDescriptor) converter {
		return func(one json.RawMessage) (json.RawMessage, error) { return c.object(one, m) }
	}
	switch {
	case f == nil || f.Message() == nil:
		return value, nil
	case holdsJSON(f):
		return eachValue(value, c.property)
	case f.IsMap() && f.MapValue().Message() != nil:
		return eachValue(value, objectOf(f.MapValue().Message()))
	case f.IsMap():
		return value, nil
	case f.IsList():
		return eachElement(value, objectOf(f.Message()))
	default:
		return c.object(value, f.Message())
	}
}

func eachValue(object json.RawMessage, f converter) (json.RawMessage, error) {
	var all jsonObject
	err := json.Unmarshal(object, &all)
	for name, value := range all {
		if err == nil {
			all[name], err = f(value)
		}
	}
	if err != nil {
		return nil, err
	}
	return marshal(all)
}

func eachElement(array json.RawMessage, f converter) (json.RawMessage, error) {
	var all []json.RawMessage
	err := json.Unmarshal(array, &all)
	for i := 0; i < len(all) && err == nil; i++ {
		all[i], err = f(all[i])
	}
	if err != nil {
		return nil, err
	}
	return marshal(all)
}

// marshal is like json.Marshal, but does not escape <, > and &.
func marshal(v any) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	err := e.Encode(v)
	return bytes.TrimSpace(b.Bytes()), err
}
