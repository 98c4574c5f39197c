<script setup lang="ts">
import type { Days } from '@/features/insight/analysis/question'
import OverviewBlock from './OverviewBlock.vue'
import QuestionPiece from './QuestionPiece.vue'
import type { Piece } from './board'

/** A piece in its place on the board. The slot is rendered above the piece. */
defineProps<{ piece: Piece, days: Days }>()
defineEmits<{ caveat: [title: string, note: string] }>()
</script>

<template>
  <div class="piece" :style="{ '--width': piece.width, '--height': piece.height }">
    <slot />
    <QuestionPiece v-if="piece.question" :title="piece.title" :question="piece.ownPeriod ? piece.question : { ...piece.question, ...days }"
      @caveat="(title, note) => $emit('caveat', title, note)" />
    <OverviewBlock v-else :block="piece.block" />
  </div>
</template>

<style scoped>
.piece { display: flex; grid-row: span var(--height); grid-column: span var(--width); flex-direction: column; min-width: 0; min-height: 0; }
.piece > :deep(section) { flex: 1; }
@media (max-width: 1000px) { .piece { grid-column: auto; } }
</style>
