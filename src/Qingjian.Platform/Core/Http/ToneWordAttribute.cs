using System.ComponentModel.DataAnnotations;

namespace Qingjian.Platform.Core.Http;

/// <summary>Tells the interface description that a text is one of the colours the pages know. Each always stands with its word.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ToneWordAttribute() : AllowedValuesAttribute("plain", "accent", "good", "near", "bad", "paused", "blue", "orange");
