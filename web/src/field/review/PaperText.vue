<script setup lang="ts">
import { plainText } from '@/ui/format'
import type { Sheet } from './things'

/** Shows a whole paper as running text, with the cells of a form stacked one below the other. */
defineProps<{ sheet: Sheet }>()
</script>

<template>
  <article class="card">
    <h3 class="middle">{{ sheet.agency }}<br>{{ sheet.title }}</h3>
    <p class="middle hint">{{ sheet.number ?? '（文号待编）' }}</p>
    <template v-for="(line, at) in sheet.lines" :key="at">
      <div v-for="field in line.fields ?? []" :key="field.label">
        <p class="hint">{{ field.label }}</p>
        <p class="written">{{ plainText(field.value) }}</p>
        <p v-if="field.signed" class="written sign">{{ field.signed }}</p>
      </div>
      <img v-if="line.fileId" :src="`/api/files/${line.fileId}`" alt="" loading="lazy">
      <p v-if="line.text" class="written" :class="{ heading: line.kind === 'heading', sign: line.kind === 'sign' }">{{ plainText(line.text) }}</p>
    </template>
  </article>
</template>

<style scoped>
.middle { text-align: center; } .heading { font-weight: 700; } .sign { text-align: right; }
img { max-width: 100%; }
</style>
