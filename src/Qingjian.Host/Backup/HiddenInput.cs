namespace Qingjian.Host.Backup;

/// <summary>Reads a secret at a terminal. It shows a star for each character, so that a person sees that his paste has arrived.</summary>
internal static class HiddenInput
{
    private const char EndOfInput = '\u0004';

    public static string Read(Func<ConsoleKeyInfo> nextKey, TextWriter screen)
    {
        var typed = new StringBuilder();
        for (var key = nextKey(); key.KeyChar is not ('\r' or '\n' or EndOfInput); key = nextKey())
        {
            if (key.Key == ConsoleKey.Backspace && typed.Length > 0)
            {
                typed.Length--;
                screen.Write("\b \b");
            }
            else if (!char.IsControl(key.KeyChar))
            {
                typed.Append(key.KeyChar);
                screen.Write('*');
            }
        }
        screen.WriteLine();
        return typed.ToString();
    }
}
