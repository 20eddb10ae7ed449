package usercontent

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
)

// Field is a string, bytes or map field within a message, possibly inside nested messages.
type Field struct {
	Path  []protoreflect.FieldDescriptor // from the outermost message to the field itself
	Class Class
}

// Fields returns the fields of a message that need a declaration, with those of its nested messages, in the schema's
// order.
func Fields(message protoreflect.MessageDescriptor) []Field { return fieldsBelow(nil, message) }

func fieldsBelow(parents []protoreflect.FieldDescriptor, message protoreflect.MessageDescriptor) (all []Field) {
	for i := range message.Fields().Len() {
		d := message.Fields().Get(i)
		path := append(slices.Clip(parents), d)
		switch {
		case d.IsMap(), d.Kind() == protoreflect.StringKind, d.Kind() == protoreflect.BytesKind:
			all = append(all, Field{path, Of(d)})
		case d.Message() != nil && !slices.Contains(parents, d):
			all = append(all, fieldsBelow(path, d.Message())...)
		}
	}
	return all
}

// Name returns the field's path with dots, such as "message.quote".
func (f Field) Name() string {
	names := make([]string, len(f.Path))
	for i, d := range f.Path {
		names[i] = string(d.Name())
	}
	return strings.Join(names, ".")
}

// Strings returns the values of a string field, or of a list of strings, in m. It returns nil if the field is empty.
// The messages on the field's path must not be repeated.
func (f Field) Strings(m protoreflect.Message) (values []string) {
	last := len(f.Path) - 1
	for _, d := range f.Path[:last] {
		m = m.Get(d).Message()
	}
	value := m.Get(f.Path[last])
	if f.Path[last].IsList() {
		for i := range value.List().Len() {
			values = append(values, value.List().Get(i).String())
		}
	} else if text := value.String(); text != "" {
		values = []string{text}
	}
	return values
}

// Set sets a string field in m. Neither the field nor the messages on its path may be repeated.
func (f Field) Set(m protoreflect.Message, text string) {
	last := len(f.Path) - 1
	for _, d := range f.Path[:last] {
		m = m.Mutable(d).Message()
	}
	m.Set(f.Path[last], protoreflect.ValueOfString(text))
}
