<script setup lang="ts">
/** 上游: filters for sources that discharge into the river upstream of the ring's centre. */
defineProps<{ km: number, whyNone: string }>()
const river = defineModel<string>('river', { required: true })
</script>

<template>
  <label class="river">
    <input type="checkbox" :checked="river !== ''" @change="river = river ? '' : 'upstream'"> 仅看沿河上游 {{ km }} 公里内的废水排口
  </label>
  <p v-if="whyNone" class="hint">{{ whyNone }}</p>
</template>

<style scoped>
.river { display: flex; align-items: center; gap: 6px; font-size: 13px; cursor: pointer; }
input { margin: 0; }
</style>
