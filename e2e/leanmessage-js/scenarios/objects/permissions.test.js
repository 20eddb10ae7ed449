// The rules of a class, as the published SDK of LeanCloud's storage meets them.
import { area, assert, refused, scenario } from '../../lib/scenario.js';
import { steady, storage } from '../../lib/storage.js';

const once5 = { sdks: ['JS5'] }; // the version of the IM SDK does not matter

area('permissions', () => {
  scenario('a comment widget hides addresses, and only authors edit', async (world) => {
    const name = `Comment_${world.id('').replace(/\W/g, '')}`; // no node has cached rules for it yet
    await steady(() => world.rest('PUT', `/1.1/classes/_Permission/${name}`, {
      create: { '*': true }, find: { '*': true }, get: { '*': true }, update: { '*': true },
      delete: {}, hidden: ['mail'], readOnly: ['pinned'], required: ['text'], defaults: { pinned: false },
      defaultACL: { '*': { read: true }, _owner: { write: true } },
    }));
    const [one, two] = [storage(world, 0), storage(world, 1)];
    await steady(() => one.User.signUp(world.id('author'), 'secret'));
    await steady(() => two.User.signUp(world.id('reader'), 'secret'));
    const comment = await steady(() => new one.Object(name).save({ text: 'first', mail: 'ann@example.org' }));
    await refused(113, steady(() => new one.Object(name).save({ mail: 'ann@example.org' })));

    const found = await steady(() => new two.Query(name).select('text', 'mail', 'pinned').get(comment.id));
    assert.deepEqual([found.get('text'), found.get('mail'), found.get('pinned')], ['first', undefined, false]);
    await refused(403, steady(() => new two.Query(name).startsWith('mail', 'a').count()));
    await refused(403, steady(() => found.save({ text: 'not yours' })));

    await steady(() => comment.save({ text: 'edited' }, { fetchWhenSave: true }));
    await refused(403, steady(() => comment.destroy()));
    await refused(117, steady(() => comment.save({ pinned: true })));
  }, once5);

  scenario('an account whose ACL is read-only signs in, and cannot change itself', async (world) => {
    const AV = storage(world, 0);
    const user = await steady(() => AV.User.signUp(world.id('locked'), 'secret'));
    await steady(() => world.rest('PUT', `/1.1/users/${user.id}`, { ACL: { '*': { read: true } } }));
    const again = await steady(() => AV.User.logIn(world.id('locked'), 'secret'));
    await refused(403, steady(() => again.save({ vip: true })));
  }, once5);
});
