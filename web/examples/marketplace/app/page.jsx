import { Market } from "../src/market";

export default async function Page({ searchParams }) {
  const { user = "ann", listing } = await searchParams;
  return <Market user={user} listing={listing !== undefined} />;
}
