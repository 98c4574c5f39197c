<script setup lang="ts">
import { computed } from 'vue'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'
import type { Piece } from './publication'

/** Lists the words that the program is unsure about masking, with the reason. A person decides whether to hide or keep them. */
const props = defineProps<{ pieces: readonly Piece[], mayDecide: boolean }>()
const emit = defineEmits<{ decide: [piece: Piece, hidden: boolean] }>()
const doubtfulPieces = computed(() => props.pieces.filter(one => one.doubt))
const guessedPieces = computed(() => props.pieces.filter(one => !one.doubt))
</script>

<template>
  <div v-if="pieces.length" class="gap-around">
    <table v-if="doubtfulPieces.length" class="ruled">
      <caption>存疑 {{ doubtfulPieces.length }} 处，请决定是否隐去</caption>
      <thead><tr><th scope="col">内容</th><th scope="col">存疑原因</th><th scope="col">现在</th><th v-if="mayDecide" scope="col">决定</th></tr></thead>
      <tbody>
        <tr v-for="one in doubtfulPieces" :key="one.words">
          <td>{{ plainText(one.words) }}</td>
          <td>{{ one.kind }}：{{ one.doubt }}</td>
          <td><StateTag :word="`${one.hidden ? '隐去' : '照登'}${one.decided ? '' : '，待决定'}`" :tone="one.decided ? 'plain' : 'near'" /></td>
          <td v-if="mayDecide" class="ways unbroken">
            <el-button size="small" :disabled="one.decided && one.hidden" @click="emit('decide', one, true)">隐去</el-button>
            <el-button size="small" :disabled="one.decided && !one.hidden" @click="emit('decide', one, false)">照登</el-button>
          </td>
        </tr>
      </tbody>
    </table>
    <details v-if="guessedPieces.length && mayDecide">
      <summary>识别为姓名和详细地址的 {{ guessedPieces.length }} 处，识别有误时可恢复</summary>
      <ul>
        <li v-for="one in guessedPieces" :key="one.words">
          {{ plainText(one.words) }}
          <button type="button" class="as-link" @click="emit('decide', one, !one.hidden)">{{ one.hidden ? '照登' : '隐去' }}</button>
        </li>
      </ul>
    </details>
  </div>
</template>

<style scoped>
ul { margin: 6px 0; padding-left: 20px; } summary { padding: 6px 0; }
</style>
