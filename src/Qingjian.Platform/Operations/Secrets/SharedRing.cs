using System.Xml.Linq;
using Microsoft.AspNetCore.DataProtection.Repositories;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Operations.Secrets;

/// <summary>The key ring of a cluster. It is stored in the database, and the other programs are notified of each change.</summary>
internal sealed class SharedRing(SharedKeys keys, ClusterNotifications notifications) : IXmlRepository
{
    public const string Prefix = "sealing/";
    public const string Topic = "sealing-keys";

    /// <summary>Revoking it changes nothing.</summary>
    public static readonly Guid NoKey = Guid.Empty;

    private volatile int lastReadCount;

    /// <summary>Whether there are more keys than this program last read.</summary>
    public bool HasGrown => keys.LoadByPrefix(Prefix).Count != lastReadCount;

    public IReadOnlyCollection<XElement> GetAllElements()
    {
        var all = keys.LoadByPrefix(Prefix);
        lastReadCount = all.Count;
        return [.. all.Values.Select(XElement.Parse)];
    }

    public void StoreElement(XElement element, string friendlyName)
    {
        if (element.Element("key")?.Attribute("id")?.Value == $"{NoKey}")
            return;
        keys.Add($"{Prefix}{NewId.Make()}.xml", element.ToString());
        notifications.Notify(Topic);
    }
}
