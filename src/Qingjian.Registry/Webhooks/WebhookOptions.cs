using System.ComponentModel.DataAnnotations;

namespace Qingjian.Registry.Webhooks;

/// <summary>Telling other systems of events (section <c>Webhooks</c>).</summary>
public sealed class WebhookOptions
{
    /// <summary>Inner addresses and networks that may be told, also by plain HTTP, with commas between: 10.5.0.7,10.20.0.0/24. Empty: only public addresses,
    /// by HTTPS.</summary>
    public string Networks { get; set; } = "";

    /// <summary>Seconds that a receiver has to answer, counted from the look-up of its name.</summary>
    [Range(1, 30)]
    public int AnswerSeconds { get; set; } = 15;
}
