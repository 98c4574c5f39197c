<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { plainText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'

/** An answer of the assistant with the results of the check. The user decides on each mark separately; only then does the server return the text. */
const props = defineProps<{
  draft: Schemas['CheckedDraft']
  /** The labels of the buttons that accept the draft, the usual one first. */
  verbs: readonly string[]
  take: (request: Schemas['TakeDraftRequest']) => Promise<{ text: string }>
}>()
const emit = defineEmits<{ taken: [text: string, verb: string] }>()

type Piece = Schemas['AnswerPiece'] & { at: number, choice?: Schemas['MarkChoice'], typed: string }
const pieces = ref<Piece[]>([])
const [busy, fault, openedPiece] = [ref(false), ref(''), ref<Piece>()]
watch(() => props.draft, now => {
  pieces.value = now.pieces.map((piece, at) => ({ ...piece, at, typed: '' }))
  fault.value = ''
  openedPiece.value = undefined
}, { immediate: true })

const marks = computed(() => pieces.value.filter(piece => piece.check?.found === false))
const foundCount = computed(() => pieces.value.filter(piece => piece.check?.found).length)
const isStruck = (piece: Piece) => marks.value.some(mark => mark.choice === 'strikeSentence' && mark.sentence === piece.sentence)
const isSettled = (mark: Piece) => isStruck(mark) || Boolean(mark.choice === 'correct' ? mark.typed.trim() : mark.choice)
const undecidedCount = computed(() => marks.value.filter(mark => !isSettled(mark)).length)

async function takeOver(verb: string) {
  [busy.value, fault.value] = [true, '']
  const decisions = marks.value.flatMap(({ at, choice, typed }) => (choice ? [{ piece: at, choice, text: choice === 'correct' ? typed : null }] : []))
  try { emit('taken', (await props.take({ ticket: props.draft.ticket, decisions })).text, verb) }
  catch (thrown) { fault.value = asProblem(thrown).title }
  busy.value = false
}
</script>

<template>
  <div class="checked">
    <p class="hint">本草稿由模型生成。系统仅核对条文、数字、名称和时间是否有出处，不判断内容是否正确，请通读全文。</p>
    <p v-for="note in draft.notes" :key="note" class="note caution small-text">{{ plainText(note) }}</p>
    <p class="answer">
      <template v-for="piece in pieces" :key="piece.at">
        <br v-if="piece.text === '\n'">
        <del v-else-if="isStruck(piece) || piece.choice === 'strike'">{{ piece.text }}</del>
        <span v-else-if="!piece.check">{{ piece.text }}</span>
        <span v-else-if="piece.check.found" class="found" role="button" tabindex="0" :title="`出处：${piece.check.says}`" @click="openedPiece = piece"
          @keydown.enter.prevent="openedPiece = piece">{{ piece.text }}</span>
        <mark v-else :class="{ settled: isSettled(piece) }">
          <span>{{ piece.choice === 'correct' && piece.typed || piece.text }}</span><sup>{{ marks.indexOf(piece) + 1 }}</sup>
        </mark>
      </template>
    </p>
    <p class="hint">{{ foundCount }} 处找到出处（带下划线，点击查看），{{ marks.length }} 处未找到出处。</p>
    <blockquote v-if="openedPiece?.check" role="status">
      <b>出处：{{ plainText(openedPiece.check.says) }}</b> <a v-if="openedPiece.check.path" :href="openedPiece.check.path" target="_blank" rel="noopener">打开原文</a>
      <p>{{ plainText(openedPiece.check.excerpt ?? '') }}</p>
    </blockquote>
    <ol v-if="marks.length" class="unmarked" aria-label="未找到出处的内容">
      <li v-for="(mark, at) in marks" :key="mark.at" :class="{ settled: isSettled(mark) }">
        <b>{{ at + 1 }}．{{ mark.text }}</b>
        <p>{{ plainText(mark.check!.says) }} <a v-if="mark.check!.path" :href="mark.check!.path" target="_blank" rel="noopener">打开原文</a></p>
        <blockquote v-if="mark.check!.excerpt">{{ plainText(mark.check!.excerpt) }}</blockquote>
        <p v-if="isStruck(mark) && mark.choice !== 'strikeSentence'" class="hint">已随整句删去。</p>
        <template v-else>
          <el-radio-group v-model="mark.choice" size="small" :aria-label="`第${at + 1}处的处理方式`" type="button" :options="optionsOf(words.MarkChoice)" />
          <el-input v-if="mark.choice === 'correct'" v-model="mark.typed" maxlength="500" placeholder="改为（系统不核对手工输入的内容）" :aria-label="`第${at + 1}处改为`" />
        </template>
      </li>
    </ol>
    <p v-if="fault" class="fault" role="alert">{{ plainText(fault) }}</p>
    <div class="foot in-row">
      <el-button v-for="(verb, at) in verbs" :key="verb" :type="at ? 'default' : 'primary'" :disabled="undecidedCount > 0 || busy" @click="takeOver(verb)">
        {{ verb }}
      </el-button>
      <slot />
      <span class="hint" role="status">{{ undecidedCount ? `还有 ${undecidedCount} 处待处理` : '系统将记录采用人及确认内容' }}</span>
    </div>
  </div>
</template>

<style scoped>
.checked { display: flex; flex-direction: column; gap: var(--gap-2); min-width: 0; color: var(--ink); overflow-wrap: anywhere; }
/* Selecting and copying would take the text without its marks. */
.answer { padding: var(--gap-3); border: 1px solid var(--line); border-radius: var(--radius); line-height: 1.9; user-select: none; }
.found { border-bottom: 1px solid var(--accent); cursor: pointer; }
mark { background: #fde3df; color: var(--overdue-text); font-weight: 600; }
mark.settled { background: var(--accent-soft); color: var(--ink); }
sup { margin: 0 2px; padding: 0 4px; border: 1px solid; border-radius: 8px; font-size: 10px; line-height: 1; }
del { color: var(--ink-3); }
blockquote { margin: 0; padding: 6px var(--gap-2); background: var(--page); font-size: 13px; }
li { display: grid; gap: 4px; margin-bottom: var(--gap-3); padding-left: var(--gap-3); border-left: 3px solid var(--overdue); }
li.settled { border-color: var(--accent); }
</style>
