using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Cluster;

/// <summary>The keys of a cluster's house, in the database under the master key. They are named as their files are below <c>keys</c> in a house that is
/// served alone: <c>sealing/key-….xml</c>, <c>evidence/0001.pem</c>.</summary>
internal sealed class SharedKeys(MainDatabase database, MasterKey master)
{
    /// <summary>All of one kind, by the rest of their names.</summary>
    public Dictionary<string, string> Below(string prefix) =>
        database
            .Postgres.Sql("SELECT name, wrapped FROM platform_key WHERE starts_with(name, $1)", prefix)
            .Rows(row => (Name: row.GetString(0), Wrapped: row.GetString(1)))
            .ToDictionary(key => key.Name[prefix.Length..], key => master.Unwrap(key.Name, key.Wrapped));

    /// <summary>Keeps one; a name is never given twice.</summary>
    public void Add(string name, string secret) =>
        database.Postgres.Sql("INSERT INTO platform_key (name, wrapped) VALUES ($1, $2)", name, master.Wrap(name, secret)).Value();
}
