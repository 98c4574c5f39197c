<script setup lang="ts">
/** Pictures by their ids, each opened by a click. */
const props = withDefaults(defineProps<{ ids: readonly string[], label: string, /** Address below which they lie; that of all files without it. */ at?
  : string }>(), { at: undefined })
const addressOf = (id: string) => (props.at ? `${props.at}/${id}` : `/api/files/${id}`)
</script>

<template>
  <div class="photos in-row">
    <a v-for="(id, place) in ids" :key="id" :href="addressOf(id)" target="_blank" rel="noopener"><img :src="addressOf(id)"
      :alt="`${label} ${place + 1}`"></a>
    <span v-if="!ids.length" class="hint">暂无照片</span>
  </div>
</template>

<style scoped>
img { display: block; height: 150px; max-width: 100%; border-radius: var(--radius); object-fit: cover; }
</style>
