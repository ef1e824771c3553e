using System.Buffers;
using System.Text;

namespace Approvals.Common.Shell;

/// <summary>Splits a POSIX shell script into its program calls in one pass. It expands nothing and accepts any text.</summary>
public sealed class ShellSplitter
{
    /// <summary>A comment without these characters is harmless even in an interactive shell, which may not recognize comments.</summary>
    private static readonly SearchValues<char> Special = SearchValues.Create(";&|<>()$`'\"\\!");

    private static readonly string[] Keywords =
    [
        "if", "then", "elif", "else", "fi", "for", "select", "while", "until", "do", "done", "case", "esac", "function", "coproc", "time",
        "{", "}", "[[", "]]",
    ];

    private readonly string text;
    private readonly bool ignoresHarmlessRedirections;
    private readonly List<SimpleCommand> commands = [];
    private readonly List<string> words = [];
    private readonly Queue<string> hereDocumentEnds = new();
    private int position;
    private int openParentheses;
    private bool isPiped;
    private bool isRedirected;
    private bool readsTerminal;
    private string? inputFile;
    private bool expectsCommand;

    /// <summary>False once the script has anything besides plain words, quotes and separators.</summary>
    private bool isLiteral = true;

    private ShellSplitter(string text, bool ignoresHarmlessRedirections)
    {
        this.text = text;
        this.ignoresHarmlessRedirections = ignoresHarmlessRedirections;
    }

    public static IReadOnlyList<SimpleCommand> Split(string text) => Read(text, ignoresHarmlessRedirections: false).commands;

    /// <summary>Splits a script only if the shell would run exactly these calls, and would do nothing else.</summary>
    /// <param name="ignoresHarmlessRedirections">True accepts the forms of <see cref="HarmlessRedirections"/>.</param>
    /// <returns>Null if the script has a substitution, variable, redirection, assignment, keyword, escape or syntax error.</returns>
    public static IReadOnlyList<SimpleCommand>? SplitLiteral(string text, bool ignoresHarmlessRedirections)
    {
        if (text.Any(IsAmbiguous))
            return null;
        var splitter = Read(text, ignoresHarmlessRedirections);
        return splitter.isLiteral && !splitter.expectsCommand ? splitter.commands : null;
    }

    private static ShellSplitter Read(string text, bool ignoresHarmlessRedirections)
    {
        var splitter = new ShellSplitter(text, ignoresHarmlessRedirections);
        while (splitter.position < text.Length)
            splitter.ReadToken();
        splitter.EndCommand();
        return splitter;
    }

    /// <summary>Shells and terminals disagree about these characters. PowerShell reads typographic quotes as quotes.</summary>
    private static bool IsAmbiguous(char character) => character is not (' ' or '\t' or '\n')
        && (char.IsControl(character) || char.IsWhiteSpace(character) || character is >= '\u2018' and <= '\u201F');

    private void ReadToken()
    {
        if (Take(" ") || Take("\t") || Take("\r") || SkipHarmlessRedirection())
            return;
        if (Take("\\\n"))
            isLiteral = false;
        else if (text[position] == '#')
            isLiteral &= !ReadLine().ContainsAny(Special);
        else if (ReadRedirection())
            isLiteral = false;
        else if (!ReadSeparator())
            ReadArgument();
    }

    private bool SkipHarmlessRedirection()
    {
        // For a redirection without a command, zsh runs the program that NULLCMD names.
        if (!ignoresHarmlessRedirections || words.Count == 0)
            return false;
        // Without a blank, the previous word could name a file descriptor.
        // Even with a blank, zsh assigns a file descriptor to the variable in "pwd {PATH} >/dev/null".
        if (text[position - 1] is not (' ' or '\t') || words[^1].EndsWith('}'))
            return false;
        var length = HarmlessRedirections.LengthAtStartOf(text.AsSpan(position));
        position += length;
        return length > 0;
    }

    private bool ReadRedirection()
    {
        var isHereString = Take("<<<");
        var isHereDocument = !isHereString && (Take("<<-") || Take("<<"));
        var isInput = isHereString || isHereDocument || Take("<&") || Take("<");
        if (!isInput && !(Take("&>>") || Take("&>") || Take(">>") || Take(">&") || Take(">|") || Take(">")))
            return false;
        while (position < text.Length && text[position] is ' ' or '\t')
            position++;
        var target = ReadWord();
        if (isHereDocument)
            hereDocumentEnds.Enqueue(target);
        var isTerminal = target is "/dev/tty" or "/dev/stdin" or "0";
        readsTerminal |= isInput && isTerminal;
        isRedirected |= isInput && !isTerminal;
        if (isInput && !isTerminal && !isHereString && !isHereDocument)
            inputFile = target;
        return true;
    }

    private bool ReadSeparator()
    {
        if (Take("\n"))
        {
            EndCommand();
            SkipHereDocuments();
        }
        else if (Take("||") || Take("&&"))
        {
            EndCommandAtOperator(needsNext: true);
        }
        else if (Take(";"))
        {
            EndCommandAtOperator(needsNext: false);
        }
        else if (Take("`"))
        {
            isLiteral = false;
            EndCommand();
        }
        else if (Take("&"))
        {
            // The shell gives a background command /dev/null as its input, unless the command redirects its input.
            isRedirected |= words.Count > 0 && !readsTerminal;
            EndCommandAtOperator(needsNext: false);
        }
        else if (Take("|&") || Take("|"))
        {
            isLiteral &= text[position - 1] == '|';
            EndCommandAtOperator(needsNext: true);
            isPiped = true;
        }
        else if (Take("("))
        {
            isLiteral = false;
            EndCommand();
            openParentheses++;
        }
        else if (Take(")"))
        {
            isLiteral = false;
            CloseParenthesis();
        }
        else
        {
            return false;
        }

        return true;
    }

    /// <summary>A parenthesis that closes nothing ends a <c>case</c> pattern, whose alternatives have been read as a pipeline.</summary>
    private void CloseParenthesis()
    {
        if (openParentheses > 0)
        {
            openParentheses--;
            EndCommand();
            return;
        }

        words.Clear();
        while (isPiped && commands.Count > 0)
        {
            isPiped = commands[^1].IsPiped;
            commands.RemoveAt(commands.Count - 1);
        }
    }

    private void ReadArgument()
    {
        var word = ReadWord();
        var isFileDescriptor = position < text.Length && text[position] is '<' or '>' && word.All(char.IsAsciiDigit);
        if (!isFileDescriptor)
            words.Add(word);
    }

    private string ReadWord()
    {
        var word = new StringBuilder();
        char? quote = null;
        while (position < text.Length && (quote is not null || !" \t\r\n;&|()<>`".Contains(text[position], StringComparison.Ordinal)))
        {
            var character = text[position++];
            isLiteral &= quote == '\'' || character is not ('$' or '`' or '!');
            if (character == quote)
                quote = null;
            else if (quote is null && character is '"' or '\'')
                quote = character;
            else if (character == '\\')
                ReadEscape(word, quote);
            else
                word.Append(character);
        }

        isLiteral &= quote is null;
        return word.ToString();
    }

    /// <summary>Reads what follows a backslash. The backslash stays before a letter or digit, where it is part of a Windows path.</summary>
    private void ReadEscape(StringBuilder word, char? quote)
    {
        var isOrdinary = position < text.Length && text[position] is not ('\'' or '"' or '$' or '`' or '\\' or '\n');
        // Only between quotes and before an ordinary character is a backslash the same in every shell.
        var isKept = quote is not null && isOrdinary;
        isLiteral &= isKept;
        if (isKept || quote == '\'' || position == text.Length || char.IsAsciiLetterOrDigit(text[position]))
            word.Append('\\');
        else if (!Take("\n"))
            word.Append(text[position++]);
    }

    private void SkipHereDocuments()
    {
        while (position < text.Length && hereDocumentEnds.TryPeek(out var end))
        {
            if (ReadLine().Trim().SequenceEqual(end))
                hereDocumentEnds.Dequeue();
            Take("\n");
        }
    }

    private ReadOnlySpan<char> ReadLine()
    {
        var rest = text.AsSpan(position);
        var line = rest.IndexOf('\n') is >= 0 and var end ? rest[..end] : rest;
        position += line.Length;
        return line;
    }

    private void EndCommandAtOperator(bool needsNext)
    {
        isLiteral &= words.Count > 0;
        EndCommand();
        expectsCommand = needsNext;
    }

    private void EndCommand()
    {
        if (words.Count == 0)
            return;
        isLiteral &= !Keywords.Contains(words[0], StringComparer.Ordinal) && !words[0].AsSpan().ContainsAny('=', '[');
        expectsCommand = false;
        commands.Add(new SimpleCommand([.. words], isPiped, isRedirected) { InputFile = inputFile });
        words.Clear();
        isPiped = false;
        isRedirected = false;
        readsTerminal = false;
        inputFile = null;
    }

    private bool Take(string token)
    {
        if (!text.AsSpan(position).StartsWith(token, StringComparison.Ordinal))
            return false;
        position += token.Length;
        return true;
    }
}
