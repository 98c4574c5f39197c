using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Cluster;

/// <summary>The keys of a cluster, in the database under the master key. They are named as their files are below <c>keys</c> in a standalone installation:
/// <c>sealing/key-….xml</c>, <c>evidence/0001.pem</c>.</summary>
internal sealed class SharedKeys(MainDatabase database, MasterKey master)
{
    /// <summary>Loads all keys with a prefix, keyed by the rest of their names.</summary>
    public Dictionary<string, string> LoadByPrefix(string prefix) =>
        database
            .Postgres.Sql("SELECT name, wrapped FROM platform_key WHERE starts_with(name, $1)", prefix)
            .Rows(row => (Name: row.GetString(0), Wrapped: row.GetString(1)))
            .ToDictionary(key => key.Name[prefix.Length..], key => master.Unwrap(key.Name, key.Wrapped));

    /// <summary>Stores a key; a name is never used twice.</summary>
    public void Add(string name, string secret) =>
        database.Postgres.Sql("INSERT INTO platform_key (name, wrapped) VALUES ($1, $2)", name, master.Wrap(name, secret)).ReadValue();
}
