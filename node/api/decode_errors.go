package api

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"
)

// blame says which field of a body is wrong, and what it wants; empty: none is wrong by itself.
// The decoder's own words are of a body that was converted, not of the one that was sent.
func blame(path string, body json.RawMessage, m protoreflect.MessageDescriptor) string {
	var all map[string]json.RawMessage
	if json.Unmarshal(body, &all) != nil {
		return strings.TrimSuffix(path, ".") + " wants an object"
	}
	return blameFields(path, all, m)
}

func blameFields(path string, all jsonObject, m protoreflect.MessageDescriptor) string {
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if name == textField && takesText(m) {
			continue
		}
		f := fieldOf(m, name)
		if f == nil {
			return fmt.Sprintf("there is no field %q", path+name)
		}
		if why := blameField(path+name, all[name], f); why != "" {
			return why
		}
	}
	return ""
}

func blameField(path string, value json.RawMessage, f protoreflect.FieldDescriptor) string {
	values := []json.RawMessage{value}
	switch {
	case f.IsList() && json.Unmarshal(value, &values) != nil:
		return path + " wants a list"
	case f.IsMap():
		if json.Unmarshal(value, new(map[string]json.RawMessage)) != nil {
			return path + " wants an object"
		}
	case f.Message() != nil:
		for _, one := range values {
			if why := blame(path+".", one, f.Message()); why != "" {
				return why
			}
		}
	case protojson.Unmarshal(fmt.Appendf(nil, `{"%s":%s}`, f.Name(), value), dynamicpb.NewMessage(f.ContainingMessage())) != nil:
		return path + " wants " + wanted(f)
	}
	return ""
}

func wanted(f protoreflect.FieldDescriptor) string {
	switch f.Kind() {
	case protoreflect.EnumKind:
		var names []string
		for i := 1; i < f.Enum().Values().Len(); i++ {
			names = append(names, string(f.Enum().Values().Get(i).Name()))
		}
		return "one of " + strings.Join(names, ", ")
	case protoreflect.BytesKind:
		return "base64"
	case protoreflect.BoolKind:
		return "true or false"
	case protoreflect.StringKind:
		return "text"
	default:
		return "a number (" + f.Kind().String() + ")"
	}
}
