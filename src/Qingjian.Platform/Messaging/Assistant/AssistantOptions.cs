using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Messaging.Assistant;

/// <summary>The section <c>Assistant</c> of the configuration.</summary>
internal sealed record AssistantOptions
{
    private const string Completions = "/chat/completions";

    /// <summary>False keeps the stored address but makes no calls.</summary>
    public bool Enabled { get; set; } = true;
    public string Address { get; set; } = "";
    public string Model { get; set; } = "";

    /// <summary>The API key; empty for a service that needs none.</summary>
    public string Key { get; set; } = "";

    /// <summary>How long the service may send no text, before or within its answer.</summary>
    public int WaitSeconds { get; set; } = 120;

    /// <summary>Concurrent calls of one process.</summary>
    public int AtOnce { get; set; } = 4;

    /// <summary>Null leaves the length of an answer to the service.</summary>
    public int? MaxTokens { get; set; }

    /// <summary>Inner networks that may be called, also by plain HTTP. No page sets it.</summary>
    public string Networks { get; set; } = OutboundConnection.PrivateNetworks;

    public bool IsOn() => Enabled && Model.Length > 0 && Endpoint() is not null;

    /// <summary>The address up to <c>/chat/completions</c>, with <c>/v1</c> where that was left out; null where it is no usable address.</summary>
    public Uri? Endpoint()
    {
        if (!Uri.TryCreate(UserInput.ToHalfWidth(Address).Trim(), UriKind.Absolute, out var typed))
            return null;
        if (typed is not { Scheme: "http" or "https", UserInfo: "", Query: "", Fragment: "", Port: > 0 })
            return null;
        var path = typed.AbsolutePath.TrimEnd('/');
        if (path.EndsWith(Completions, StringComparison.OrdinalIgnoreCase))
            path = path[..^Completions.Length];
        else if (!path.Split('/').Any(part => part is ['v', >= '0' and <= '9', ..]))
            path += "/v1";
        return new(typed.GetLeftPart(UriPartial.Authority) + path);
    }

    /// <summary>Scheme, host and port.</summary>
    public string? Origin() => Endpoint()?.GetLeftPart(UriPartial.Authority);

    // A record would print the key.
    public override string ToString() => $"{Origin()} {Model}";
}
