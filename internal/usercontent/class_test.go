package usercontent

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/quorate/quorate/wire/pb"
)

func TestEveryFieldIsDeclared(t *testing.T) {
	unused := map[string]bool{}
	for name := range declared() {
		unused[name] = true
	}
	for _, f := range Fields(new(pb.ClientFrame).ProtoReflect().Descriptor()) {
		d := f.Path[len(f.Path)-1]
		name := string(d.Parent().Name()) + "." + string(d.Name())
		delete(unused, name)
		if f.Class == 0 {
			t.Errorf("%s in wire/quorate.proto must say what it holds, as in \"= %d /* shown */;\": one of %v", name, d.Number(), classNames[1:])
		}
	}
	for name := range unused {
		t.Errorf("%s has a declaration, but is no string, bytes or map field that a client sends", name)
	}
}

func TestNestedField(t *testing.T) {
	request := &pb.ScheduleMessage{}
	m := request.ProtoReflect()
	fields := Fields(m.Descriptor())
	named := func(name string) Field {
		return fields[slices.IndexFunc(fields, func(f Field) bool { return f.Name() == name })]
	}
	quote, mentions := named("message.quote"), named("message.mentions")
	got := []any{quote.Class, mentions.Class, named("message.elements.image.name").Class, named("conversation").Class, quote.Strings(m)}
	quote.Set(m, "tea")
	request.Message.Mentions = []string{"ann", "bob"}
	got = append(got, quote.Strings(m), mentions.Strings(m))
	want := []any{Shown, User, Message, None, []string(nil), []string{"tea"}, []string{"ann", "bob"}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}
