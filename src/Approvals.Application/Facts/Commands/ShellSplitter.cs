using System.Text;

namespace Approvals.Application.Facts.Commands;

/// <summary>Splits a POSIX shell script into its program calls in one pass. It expands nothing and accepts any text.</summary>
internal sealed class ShellSplitter
{
    private readonly string text;
    private readonly List<SimpleCommand> commands = [];
    private readonly List<string> words = [];
    private readonly Queue<string> hereDocumentEnds = new();
    private int position;
    private int openParentheses;
    private bool isPiped;
    private bool isRedirected;
    private bool readsTerminal;
    private string? inputFile;

    private ShellSplitter(string text) => this.text = text;

    public static IReadOnlyList<SimpleCommand> Split(string text)
    {
        var splitter = new ShellSplitter(text);
        while (splitter.position < text.Length)
            splitter.ReadToken();
        splitter.EndCommand();
        return splitter.commands;
    }

    private void ReadToken()
    {
        if (Take("\\\n") || Take(" ") || Take("\t") || Take("\r"))
            return;
        if (text[position] == '#')
            ReadLine();
        else if (!ReadRedirection() && !ReadSeparator())
            ReadArgument();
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
        else if (Take("||") || Take("&&") || Take(";") || Take("`"))
        {
            EndCommand();
        }
        else if (Take("&"))
        {
            // The shell gives a background command /dev/null as its input, unless the command redirects its input.
            isRedirected |= words.Count > 0 && !readsTerminal;
            EndCommand();
        }
        else if (Take("|&") || Take("|"))
        {
            EndCommand();
            isPiped = true;
        }
        else if (Take("("))
        {
            EndCommand();
            openParentheses++;
        }
        else if (Take(")"))
        {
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
            if (character == quote)
                quote = null;
            else if (quote is null && character is '"' or '\'')
                quote = character;
            else if (character != '\\' || quote == '\'' || position == text.Length || char.IsAsciiLetterOrDigit(text[position]))
                word.Append(character);
            else if (!Take("\n"))
                word.Append(text[position++]);
        }

        return word.ToString();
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

    private void EndCommand()
    {
        if (words.Count == 0)
            return;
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
