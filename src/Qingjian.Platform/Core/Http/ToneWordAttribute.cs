using System.ComponentModel.DataAnnotations;

namespace Qingjian.Platform.Core.Http;

/// <summary>Declares in the API description that a text is one of the colours the pages know. A colour is always shown together with its word.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ToneWordAttribute() : AllowedValuesAttribute("plain", "accent", "good", "near", "bad", "paused", "blue", "orange");
