// A scripted model that speaks the streaming APIs of Anthropic, OpenAI and Google.
// It calls one tool, can correct that call once, and then ends the conversation.
import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";

function anthropic(call) {
  const message = { id: `msg_${call?.id ?? "end"}`, type: "message", role: "assistant", model: "scripted", content: [], usage: { input_tokens: 1, output_tokens: 1 } };
  return [
    { type: "message_start", message },
    { type: "content_block_start", index: 0, content_block: call ? { type: "tool_use", id: call.id, name: call.name, input: {} } : { type: "text", text: "" } },
    { type: "content_block_delta", index: 0, delta: call ? { type: "input_json_delta", partial_json: JSON.stringify(call.input) } : { type: "text_delta", text: "Done." } },
    { type: "content_block_stop", index: 0 },
    { type: "message_delta", delta: { stop_reason: call ? "tool_use" : "end_turn" }, usage: { output_tokens: 1 } },
    { type: "message_stop" },
  ];
}

function chatCompletions(call) {
  const chunk = (delta, reason) => ({ id: "chat_1", object: "chat.completion.chunk", created: 1, model: "scripted", choices: [{ index: 0, delta, finish_reason: reason }] });
  const content = call ? { tool_calls: [{ index: 0, id: call.id, type: "function", function: { name: call.name, arguments: JSON.stringify(call.input) } }] } : { content: "Done." };
  return [chunk({ role: "assistant", ...content }, null), chunk({}, call ? "tool_calls" : "stop")];
}

function responses(call) {
  let item = { type: "message", id: "msg_1", role: "assistant", content: [{ type: "output_text", text: "Done." }] };
  if (typeof call?.input === "string") item = { type: "custom_tool_call", call_id: call.id, name: call.name, input: call.input };
  else if (call) item = { type: "function_call", call_id: call.id, name: call.name, arguments: JSON.stringify(call.input) };
  return [{ type: "response.created", response: { id: "resp_1" } }, { type: "response.output_item.done", item }, { type: "response.completed", response: { id: "resp_1" } }];
}

function gemini(call) {
  const part = call ? { functionCall: { name: call.name, args: call.input } } : { text: "Done." };
  return [{ candidates: [{ content: { role: "model", parts: [part] }, finishReason: "STOP" }] }];
}

const apis = { "/messages": anthropic, "/chat/completions": chatCompletions, "/responses": responses, ":streamGenerateContent": gemini };

// "correct" receives each later prompt, and returns a second call or nothing.
export async function startModel(first, correct) {
  let isCorrected = false;
  const model = { called: false, prompts: [] };
  const server = createServer(async (request, response) => {
    const body = await text(request);
    const api = Object.entries(apis).find(([ending]) => request.url.split("?")[0].endsWith(ending))?.[1];
    if (!api) {
      response.writeHead(404).end();
      return;
    }
    model.prompts.push(body);
    // Agents also send requests without tools, for example to get a title.
    const hasTool = JSON.stringify(JSON.parse(body).tools ?? []).includes(`"name":"${first.name}"`);
    let call = null;
    if (hasTool && !model.called) {
      call = { ...first, id: "call_1" };
      model.called = true;
    } else if (hasTool && !isCorrected) {
      const second = correct?.(JSON.parse(body));
      isCorrected = second !== undefined;
      if (isCorrected) call = { ...second, id: "call_2" };
    }
    response.writeHead(200, { "content-type": "text/event-stream" });
    for (const event of api(call)) response.write(`${event.type ? `event: ${event.type}\n` : ""}data: ${JSON.stringify(event)}\n\n`);
    response.end(api === chatCompletions ? "data: [DONE]\n\n" : "");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  model.url = `http://127.0.0.1:${server.address().port}`;
  model.stop = () => server.close().closeAllConnections();
  return model;
}
