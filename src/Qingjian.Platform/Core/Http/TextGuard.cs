using Microsoft.AspNetCore.Http.Features;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Http;

/// <summary>A request holds U+0000 or half of a surrogate pair.</summary>
internal sealed class UnfitTextException() : Exception("The request holds a character that cannot be stored.");

/// <summary>Refuses a request with unstorable characters in its query string, JSON or form fields before a database sees them, so that both engines answer
/// alike. The web server itself refuses U+0000 in the path and in headers.</summary>
internal static class TextGuard
{
    public static Task Run(HttpContext http, RequestDelegate next)
    {
        var request = http.Request;
        if (request.QueryString.Value?.Contains("%00", StringComparison.Ordinal) == true)
            throw new UnfitTextException();
        if (request.HasJsonContentType() && !HasWideEncoding(request))
            request.Body = new CheckedJson(request.Body);
        else if (request.HasFormContentType)
            http.Features.Set<IFormFeature>(new CheckedForm(http.Features.GetRequiredFeature<IFormFeature>()));
        return next(http);
    }

    // In UTF-16 and UTF-32 valid text contains zero bytes. Invalid characters in such a body are replaced when it is stored.
    private static bool HasWideEncoding(HttpRequest request) => request.GetTypedHeaders().ContentType?.Encoding is UnicodeEncoding or UTF32Encoding;

    // The form is read when its endpoint asks for it, and no sooner.
    private sealed class CheckedForm(IFormFeature inner) : IFormFeature
    {
        public bool HasFormContentType => inner.HasFormContentType;

        public IFormCollection? Form
        {
            get => inner.Form;
            set => inner.Form = value;
        }

        public IFormCollection ReadForm() => EnsureStorable(inner.ReadForm());

        public async Task<IFormCollection> ReadFormAsync(CancellationToken ct) => EnsureStorable(await inner.ReadFormAsync(ct));

        private static IFormCollection EnsureStorable(IFormCollection form) =>
            form.SelectMany(field => field.Value).Any(text => text is not null && StoredText.Sanitise(text) != text) ? throw new UnfitTextException() : form;
    }
}
