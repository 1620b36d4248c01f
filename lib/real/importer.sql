-- ShopStream's stores upload price files, and pods import them. The lock decides which pod may work
-- on a store. It can't see what a pod does later, so the catalogue decides what may still be written.

-- The lock has a row for each store. A free lock keeps its row, because the row remembers the last
-- token. Its lease expires at `expires_at`, according to the database's clock and not a pod's.
CREATE TABLE import_lock (
  store_id integer PRIMARY KEY,
  token bigint NOT NULL DEFAULT 0,
  holder text,
  expires_at timestamptz NOT NULL DEFAULT '-infinity',
  asked_at timestamptz -- This comes from the holder's clock, so no decision may depend on it.
);

-- The catalogue. Customers see `prices`. An import sends its file in batches, which wait in
-- `incoming` until the file is complete.
CREATE TABLE store_catalogue (
  store_id integer PRIMARY KEY,
  fence bigint NOT NULL DEFAULT 0,   -- the largest token that has written here
  upload integer NOT NULL DEFAULT 0, -- the number of the file that customers see
  file text,
  prices jsonb NOT NULL DEFAULT '{}',
  incoming jsonb NOT NULL DEFAULT '{}'
);

-- Acquires a store's lock and returns a token, or returns NULL while another pod holds the lock.
-- A later grant always has a higher token.
CREATE FUNCTION acquire_import(p_store integer, p_holder text, p_ttl interval, p_asked_at timestamptz)
RETURNS bigint LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
  lock import_lock;
BEGIN
  -- Lock the row before reading the clock or the token, because both can change while we wait for it.
  SELECT * INTO lock FROM import_lock WHERE store_id = p_store FOR UPDATE;
  IF NOT FOUND THEN
    RAISE 'there is no store %', p_store;
  END IF;
  IF lock.expires_at > clock_timestamp() THEN
    RETURN NULL;
  END IF;

  UPDATE import_lock
  SET token = token + 1, holder = p_holder, expires_at = clock_timestamp() + p_ttl, asked_at = p_asked_at
  WHERE store_id = p_store
  RETURNING token INTO lock.token;
  RETURN lock.token;
END $$;

-- Releases the lock only if the token matches, because after a pause another pod may hold the lock.
CREATE FUNCTION release_import(p_store integer, p_token bigint)
RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  UPDATE import_lock SET expires_at = '-infinity' WHERE store_id = p_store AND token = p_token;
  RETURN FOUND;
END $$;

-- The one way to write. It takes a batch of prices or, without one, shows the whole file to
-- customers. Three rules decide, and the row lock keeps others out until the write is done.
-- It takes the pod's word for the file's number and prices, and for having sent every batch.
CREATE FUNCTION write_prices(
  p_store integer, p_token bigint, p_upload integer, p_file text, p_prices jsonb DEFAULT NULL
)
RETURNS text LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
  store store_catalogue;
BEGIN
  SELECT * INTO store FROM store_catalogue WHERE store_id = p_store FOR UPDATE;
  IF NOT FOUND THEN
    RAISE 'store % has no catalogue', p_store;
  END IF;

  -- 1. Reject a token that was never issued, because a very high one would shut out every other pod.
  IF NOT EXISTS (
    SELECT FROM import_lock WHERE store_id = p_store AND p_token BETWEEN 1 AND token
  ) THEN
    RAISE 'the lock of store % has not granted the token %', p_store, p_token;
  END IF;
  -- 2. Reject the write if a pod with a higher token has already written.
  IF p_token < store.fence THEN
    RETURN 'fencedOut';
  END IF;
  -- 3. Reject a file that isn't newer than the published one, even if it arrives with a new token.
  IF p_upload <= store.upload THEN
    RETURN 'superseded';
  END IF;

  -- On a token's first write, discard any batches that an earlier holder left in the staging area.
  IF p_token <> store.fence THEN
    store.incoming := '{}';
  END IF;
  store.fence := p_token;

  IF p_prices IS NOT NULL THEN
    UPDATE store_catalogue SET fence = store.fence, incoming = store.incoming || p_prices
    WHERE store_id = p_store;
  ELSIF store.incoming = '{}' THEN
    RAISE 'the token % has written no prices to publish', p_token;
  ELSE
    UPDATE store_catalogue
    SET fence = store.fence, upload = p_upload, file = p_file, prices = store.incoming, incoming = '{}'
    WHERE store_id = p_store;
  END IF;
  RETURN 'accepted';
END $$;

-- A trigger records every change to the prices that customers see, and who made it.
CREATE TABLE catalogue_history (
  entry bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  store_id integer NOT NULL,
  written_by text NOT NULL,  -- the login, which the database has checked
  application text NOT NULL, -- the name that the connection gave itself
  fence bigint NOT NULL,
  upload integer NOT NULL,
  file text,
  prices jsonb NOT NULL
);

CREATE FUNCTION remember_prices()
RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  INSERT INTO catalogue_history (store_id, written_by, application, fence, upload, file, prices)
  VALUES (NEW.store_id, session_user, current_setting('application_name'),
    NEW.fence, NEW.upload, NEW.file, NEW.prices);
  RETURN NEW;
END $$;

CREATE TRIGGER remember_prices AFTER UPDATE OF prices ON store_catalogue
FOR EACH ROW EXECUTE FUNCTION remember_prices();

-- Pods log in as `importer`. They may read everything, and change it only through the functions
-- above, which run with their owner's rights.
GRANT SELECT ON import_lock, store_catalogue, catalogue_history TO importer;
REVOKE EXECUTE ON FUNCTION acquire_import, release_import, write_prices, remember_prices FROM PUBLIC;
GRANT EXECUTE ON FUNCTION acquire_import, release_import, write_prices TO importer;
