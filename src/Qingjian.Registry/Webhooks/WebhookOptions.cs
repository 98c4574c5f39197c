using System.ComponentModel.DataAnnotations;

namespace Qingjian.Registry.Webhooks;

/// <summary>Settings for notifying other systems of events (section <c>Webhooks</c>).</summary>
public sealed class WebhookOptions
{
    /// <summary>Comma-separated internal addresses and networks that may be notified, even by plain HTTP: 10.5.0.7,10.20.0.0/24. Empty allows only public
    /// addresses, by HTTPS.</summary>
    public string Networks { get; set; } = "";

    /// <summary>Seconds that a receiver has to answer, counted from the look-up of its name.</summary>
    [Range(1, 30)]
    public int AnswerSeconds { get; set; } = 15;
}
