namespace Qingjian.Platform.Core.Http;

/// <summary>Marks an endpoint that other systems write to without a session or token; the endpoint identifies them by a key of its own.</summary>
internal sealed class FromOutside
{
    public static readonly FromOutside Allowed = new();
}
