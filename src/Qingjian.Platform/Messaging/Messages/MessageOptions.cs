using System.ComponentModel.DataAnnotations;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>Sending of outside messages (configuration section <c>Messages</c>).</summary>
public sealed class MessageOptions
{
    private static readonly int[] DefaultRetrySeconds = [30, 120, 600, 1800, 7200, 21600, 43200];

    /// <summary>Seconds to wait after each failed attempt; after the last one the message is dead until somebody sends it again. Empty for the
    /// usual ones: 30 s, 2 min, 10 min, 30 min, 2 h, 6 h, 12 h.</summary>
    public int[] RetrySeconds { get; set; } = [];

    // The configuration binder appends to an existing array, so the defaults are kept separately.
    internal int[] Waits => RetrySeconds.Length > 0 ? RetrySeconds : DefaultRetrySeconds;

    /// <summary>Seconds a receiver has to answer.</summary>
    [Range(1, 300)]
    public int AnswerSeconds { get; set; } = 20;

    /// <summary>Inner addresses and networks of mail servers and gateways, with commas between: 10.5.0.7,10.20.0.0/24. Channels reach only these and
    /// public addresses, and use no proxy. Without TLS they reach only these.</summary>
    public string Networks { get; set; } = "";

    internal OutboundConnection Line => new(Networks);
}
