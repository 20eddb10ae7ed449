package client

import (
	"context"

	"github.com/quorate/quorate/wire/pb"
)

// Labels is a handle for a user's folders of chats, or their lists of friends: up to 100, with
// names of up to 64 bytes. A chat or a friend can be in several.
type Labels[ID ~string] struct {
	link  *link
	shelf pb.Shelf
}

func (l Labels[ID]) change(ctx context.Context, c *pb.ChangeLabel) (*pb.Response, error) {
	c.Shelf = l.shelf
	return write(ctx, l.link, "", c)
}

// Names returns all, the oldest first.
func (l Labels[ID]) Names(ctx context.Context) ([]string, error) {
	resp, err := read(ctx, l.link, &pb.ListLabels{})
	if l.shelf == pb.Shelf_SHELF_FOLDERS {
		return resp.GetLabels().GetFolders(), err
	}
	return resp.GetLabels().GetFriendLists(), err
}

// Create makes one, with up to 100 in it.
func (l Labels[ID]) Create(ctx context.Context, name string, ids ...ID) ([]Refusal, error) {
	return refusals(l.change(ctx, &pb.ChangeLabel{Name: name, Create: true, Add: texts(ids)}))
}

// Add puts up to 100 into one.
func (l Labels[ID]) Add(ctx context.Context, name string, ids ...ID) ([]Refusal, error) {
	return refusals(l.change(ctx, &pb.ChangeLabel{Name: name, Add: texts(ids)}))
}

// Remove takes up to 100 out of one.
func (l Labels[ID]) Remove(ctx context.Context, name string, ids ...ID) ([]Refusal, error) {
	return refusals(l.change(ctx, &pb.ChangeLabel{Name: name, Remove: texts(ids)}))
}

// Rename gives one another name.
func (l Labels[ID]) Rename(ctx context.Context, name, to string) error {
	return onlyError(l.change(ctx, &pb.ChangeLabel{Name: name, Rename: to}))
}

// Destroy removes one. What was in it stays.
func (l Labels[ID]) Destroy(ctx context.Context, name string) error {
	return onlyError(l.change(ctx, &pb.ChangeLabel{Name: name, Destroy: true}))
}
